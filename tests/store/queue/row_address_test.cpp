// A row's address speeds up recording a success, and never changes the result.
#include "store/queue/reader.hpp"
#include "store/queue/settler.hpp"
#include "tests/store/backlog.hpp"

#include <algorithm>
#include <array>
#include <gtest/gtest.h>
#include <random>
#include <thread>

using namespace postrider;
using postrider::testing::node_of;

namespace {

class RowAddress : public ::testing::Test,
                   protected postrider::testing::backlog {
protected:
  RowAddress() {
    endpoint({"order.*"});
    own(1, 1);
  }

  std::vector<delivery> read_all() {
    return reader.read(partitions, 0, 1'000'000, {}, 1'000).rows;
  }

  /// A success for each row, with the address that the reader saw.
  std::vector<store::settlement> located_successes() {
    auto batch = settlements();
    const auto rows = read_all();
    for (std::size_t i = 0; i < batch.size(); ++i)
      batch[i].location = rows.at(i).location;
    return batch;
  }

  void expect_addresses(const std::vector<delivery>& rows) {
    EXPECT_FALSE(rows.empty());
    for (const auto& row : rows)
      EXPECT_EQ(
          fmt::format("({},{})", row.location >> 16, row.location & 0xffff),
          db.one(fmt::format("select ctid from postrider.delivery "
                             "where id = {}",
                             row.id)));
  }

  static constexpr std::array<std::uint16_t, 1> partitions{7};
  store::reader reader{url};
  store::settler writer{url, node_of(1), "first"};
};

} // namespace

TEST_F(RowAddress, IsReportedByEveryRead) {
  publish(150); // several pages
  const auto rows = read_all();
  expect_addresses(rows);
  const std::array share{store::lagging{
      .partition = 7, .endpoint = rows[0].endpoint, .after = 0, .room = 150}};
  expect_addresses(reader.read_lagging(share, 1'000'000));
  expect_addresses(reader.leap(partitions, 100, 1'000'000, {}).rows);
  expect_addresses(reader.sweep(7, 0, 150).rows);
  db("update postrider.delivery set state = 'retrying', due_at = now()");
  expect_addresses(reader.read_due(partitions, 0, {}, 150).rows);
  expect_addresses(reader.read_due(share).rows);
}

TEST_F(RowAddress, SparesTheIndexLookup) {
  publish(100);
  const auto batch = located_successes();
  db("select pg_stat_reset()");
  const auto hits = store::settler{url, node_of(1), "first"}.settle(batch).hit;
  EXPECT_EQ(hits, std::vector(100, true));
  const auto statistic = [this](const std::string& column) {
    return std::stoi(
        db.one("select " + column
               + " from pg_stat_user_tables where relname = 'delivery'"));
  };
  // The server publishes a connection's statistics when it closes.
  ASSERT_TRUE(postrider::testing::eventually(
      [&] { return statistic("n_tup_del") == 100; }));
  EXPECT_LT(statistic("idx_scan"), 50);
}

TEST_F(RowAddress, NeverChangesWhichRowsAreHit) {
  for (unsigned seed = 1; seed <= 8; ++seed) {
    std::mt19937 random{seed};
    db("truncate postrider.delivery, postrider.attempt");
    publish(120);
    auto all = located_successes();
    // Moves some rows, or all of them.
    db(seed % 2 == 0 ? "vacuum full postrider.delivery"
                     : "update postrider.delivery set size = size + 1 "
                       "where id % 5 = 0");
    std::shuffle(all.begin(), all.end(), random);
    std::vector batch(all.begin(), all.begin() + 80);
    std::vector<bool> expected;
    std::vector<std::int64_t> ended;
    for (auto& one : batch) {
      const std::array<std::int64_t, 5> addresses{
          one.location, all[random() % all.size()].location,
          std::int64_t{4'000'000'000} << 16 | 1, one.location | 0x7000,
          seed > 6 ? 0 : one.location};
      one.location = addresses.at(random() % addresses.size());
      const auto fault = random() % 6;
      one.epoch += fault == 0 ? 1 : 0;
      one.attempts += fault == 1 ? 1 : 0;
      expected.push_back(fault > 1);
      if (fault > 1)
        ended.push_back(one.delivery);
    }
    EXPECT_EQ(writer.settle(batch).hit, expected) << "seed " << seed;
    std::ranges::sort(ended);
    std::vector<std::int64_t> recorded;
    for (const auto& row :
         db("select delivery from postrider.attempt where delivery not in "
            "(select id from postrider.delivery) order by delivery"))
      recorded.push_back(row[0].as<std::int64_t>());
    EXPECT_EQ(recorded, ended) << "seed " << seed;
    EXPECT_EQ(count("attempt"), std::to_string(ended.size()));
    EXPECT_EQ(count("delivery"), std::to_string(120 - ended.size()));
  }
}

TEST_F(RowAddress, IsFollowedWhenTheRowMovesDuringTheWrite) {
  publish(2);
  const auto batch = located_successes();
  postrider::testing::sql other{url};
  other("begin");
  // The first row only moves; the second one has had another attempt.
  other(fmt::format("update postrider.delivery set attempts = (id = {})::int",
                    batch[1].delivery));
  std::vector<bool> hit;
  std::thread waiting{[&] { hit = writer.settle(batch).hit; }};
  EXPECT_TRUE(postrider::testing::eventually([&] {
    return db.one("select count(*) from pg_stat_activity where "
                  "datname = current_database() and wait_event_type = 'Lock'")
           == "1";
  }));
  other("commit");
  waiting.join();
  EXPECT_EQ(hit, (std::vector{true, false}));
  EXPECT_EQ(count("attempt"), "1");
  EXPECT_EQ(count("delivery"), "1");
}
