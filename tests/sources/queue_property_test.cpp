#include "sources/queue/message_row.hpp"
#include "sources/queue/publish_partitions.hpp"

#include <gtest/gtest.h>

#include <map>
#include <mutex>
#include <random>

namespace postrider::sources {
namespace {

TEST(QueueMessage, AnyBytesAreKeptAndOnlyARedeliverySharesTheRowId) {
  for (unsigned seed = 0; seed < 300; ++seed) {
    std::mt19937 random{seed};
    const auto bytes = [&] {
      std::string out(random() % 6, '\0');
      for (auto& byte : out)
        byte = static_cast<char>(random());
      return out;
    };
    targets::queue_message sent;
    sent.body = bytes();
    sent.headers = {{"a", bytes()}, {"a", bytes()}, {"\"", bytes()}};
    sent.properties = {{"message_id", bytes()}};
    const auto row = to_row(sent, {});
    EXPECT_EQ(row.payload, sent.body) << seed;
    EXPECT_EQ(fields_of(row).headers, sent.headers) << seed;
    EXPECT_EQ(fields_of(row).properties, sent.properties) << seed;
    EXPECT_EQ(to_row(sent, {}).id != row.id, sent.properties[0].value.empty());
    (seed % 2 == 0 ? sent.body : sent.headers[0].value) += 'x';
    EXPECT_NE(to_row(sent, {}).id, row.id) << seed;
  }
}

TEST(QueuePartitions, EachRecordIsStoredOnceAndInOrderUnderBackpressure) {
  using origin = message_selector::origin;
  source_settings source;
  source.kind = source_kind::kafka;
  source.queue.mapping.tenant = {{origin::constant, "acme"}};
  source.queue.mapping.type = {{origin::property, "partition"}};
  for (unsigned seed = 1; seed <= 4; ++seed) {
    std::mt19937 random{seed};
    std::map<std::string, std::vector<std::string>> sent;
    std::vector<store::outbox_row> rows;
    while (rows.size() < 2300) {
      const auto partition = std::to_string(random() % seed);
      targets::queue_message one;
      one.body = sent[partition].emplace_back(std::to_string(rows.size()));
      one.properties = {{"message_id", "t:" + partition + ':' + one.body},
                        {"partition", partition}};
      rows.push_back(to_row(one, {}));
    }
    std::ranges::stable_sort(rows, {}, partition_of);
    decltype(sent) stored;
    std::mutex mutex;
    const auto submit = [&](const std::vector<new_event>& events,
                            const during_commit&) {
      const std::lock_guard lock{mutex};
      const auto room = random() % 1500;
      ingest_answer answer;
      answer.results.resize(events.size());
      for (std::size_t i = 0; i < events.size(); ++i)
        if (i < room)
          stored[events[i].type].push_back(events[i].payload);
        else
          answer.results[i].what = ingest_result::status::over_quota;
      return answer;
    };
    const ingest_port port{[](const auto&) { return true; }, submit};
    while (!rows.empty()) {
      const auto done = publish_partitions(rows, source, {}, port).rows;
      rows.erase(rows.begin(), rows.begin() + std::ssize(done));
    }
    EXPECT_EQ(stored, sent) << seed;
  }
}

} // namespace
} // namespace postrider::sources
