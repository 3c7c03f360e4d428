// Successes that are stored many to a row read back as if each had its own.
#include "store/catalog/catalog.hpp"
#include "store/catalog/deliveries/deliveries.hpp"
#include "store/catalog/events/events.hpp"
#include "store/error.hpp"
#include "store/maintenance/retention.hpp"
#include "store/queue/settler.hpp"
#include "tests/store/backlog.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <random>

using namespace postrider;
using namespace std::chrono_literals;
using postrider::testing::node_of;

namespace {

class Packs : public ::testing::Test, protected postrider::testing::backlog {
protected:
  Packs() {
    endpoint({"order.*"});
    endpoint({"order.*"});
    own(1, 1);
  }

  /// A success for each open delivery, with its row's address.
  std::vector<store::settlement> successes() {
    auto batch = settlements();
    const auto places = db("select (ctid::text::point)[0]::int8 << 16 "
                           "| (ctid::text::point)[1]::int8 "
                           "from postrider.delivery order by id");
    for (int i = 0; auto& one : batch) {
      one.status = 204;
      one.location = places[i++][0].as<std::int64_t>();
    }
    return batch;
  }

  std::string history() {
    return db.one(
        "select string_agg(concat_ws('|', delivery, endpoint, event, "
        "duration_ms, partition, number, status, sent, final, "
        "outcome, reason, error, node, response, endpoint_version, "
        "sequence, round(extract(epoch from at - started_at) / 3600)),"
        "E'\\n' order by delivery, number) from postrider.any_attempt");
  }

  store::settler writer{url, node_of(1), "first"};
};

/// Outcomes of every kind, some of which are fenced.
void vary_outcomes(std::vector<store::settlement>& batch, unsigned seed) {
  std::mt19937 random{seed};
  for (auto& one : batch) {
    one.duration = std::chrono::milliseconds{random() % 5'000};
    one.started -= std::chrono::hours{random() % 4};
    one.status = random() % 9 == 0 ? 200 : 204;
    one.endpoint_version = random() % 9 == 0 ? 1 : 2;
    switch (random() % 20) {
    case 0:
      one.state = delivery_state::retrying;
      one.status = 503;
      break;
    case 1:
      one.state = delivery_state::failed;
      one.reason = end_reason::rejected;
      break;
    case 2:
      ++one.epoch;
      break;
    case 3:
      ++one.attempts;
      break;
    case 4:
      ++one.location;
      break;
    default:
      break;
    }
  }
  if (seed % 2 == 0)
    batch.back().location = 0;
  std::ranges::shuffle(batch, random);
}

} // namespace

TEST_F(Packs, HoldAnEndpointsSuccessesWithinOneBlock) {
  db("select setval('postrider.delivery_id', 4000)");
  publish(150);
  EXPECT_EQ(writer.settle(successes()).hit, std::vector(300, true));
  EXPECT_EQ(count("delivery"), "0");
  EXPECT_EQ(count("attempt"), "0");
  EXPECT_EQ(count("success"), "4");
  EXPECT_EQ(count("packed_attempt where block = delivery / 4096"), "300");
  EXPECT_EQ(count("delivery_status where state = 'succeeded' and attempts = 1"),
            "300");
}

TEST_F(Packs, GiveTheSameHitsAndHistoryAsRows) {
  store::settler by_rows{url, node_of(1), "first", false};
  for (unsigned seed = 1; seed <= 6; ++seed) {
    db("truncate postrider.delivery, postrider.attempt, postrider.success");
    db(fmt::format("select setval('postrider.delivery_id', {})",
                   seed * 4'096 - 100));
    publish(200);
    db("update postrider.delivery set attempts = 1 where id % 17 = 0");
    db("drop table if exists saved");
    db("create table saved as table postrider.delivery");
    auto batch = successes();
    vary_outcomes(batch, seed);

    const auto hits = writer.settle(batch).hit;
    const auto packed = history();
    const auto left = count("delivery");
    EXPECT_GT(std::stoi(count("packed_attempt")), 200) << seed;

    db("truncate postrider.delivery, postrider.attempt, postrider.success");
    db("insert into postrider.delivery table saved");
    EXPECT_EQ(by_rows.settle(batch).hit, hits) << seed;
    EXPECT_EQ(count("success"), "0") << seed;
    EXPECT_EQ(history(), packed) << seed;
    EXPECT_EQ(count("delivery"), left) << seed;
  }
}

TEST_F(Packs, AreNotWrittenTwice) {
  publish(150);
  const auto batch = successes();
  writer.settle(batch);
  EXPECT_EQ(writer.settle(batch).hit, std::vector(300, false));
  EXPECT_EQ(count("any_attempt"), "300");
}

TEST_F(Packs, AFailureKeepsTheHitsOfTheRestOfTheBatch) {
  publish(150);
  auto batch = successes();
  batch.front().state = delivery_state::retrying;
  db("alter table postrider.success add constraint refuse check (false)");
  EXPECT_THROW(writer.settle(batch), store::error);
  EXPECT_EQ(count("attempt"), "1");
  db("alter table postrider.success drop constraint refuse");
  EXPECT_EQ(writer.settle(batch).hit, std::vector(300, true));
  EXPECT_EQ(writer.settle(batch).hit, std::vector(300, false));
  EXPECT_EQ(count("any_attempt"), "300");
}

TEST_F(Packs, AreNotUsedForFewOrScatteredSuccesses) {
  publish(99);
  writer.settle(successes());
  for (int i = 0; i < 200; ++i)
    endpoint({"order.*"});
  publish(1);
  writer.settle(successes());
  EXPECT_EQ(count("attempt"), "400");
}

TEST_F(Packs, WaitUntilOlderNodesAreGone) {
  db("insert into postrider.node (id, name, role, migrations) "
     "values (gen_random_uuid(), 'old', 'api', 78)");
  publish(150);
  EXPECT_EQ(writer.settle(successes()).hit, std::vector(300, true));
  EXPECT_EQ(count("attempt"), "300");

  db("update postrider.node set heartbeat_at = now() - interval '1 min'");
  publish(150);
  writer.settle(successes());
  EXPECT_EQ(count("packed_attempt"), "300");
}

TEST_F(Packs, EndAWaitForTheOutcome) {
  publish(151);
  auto batch = successes();
  const std::vector events{batch.front().event, batch.back().event};
  batch.pop_back();
  writer.settle(batch);
  ASSERT_EQ(count("attempt"), "0");
  store::catalog catalog{url};
  EXPECT_EQ(store::ended_events(catalog, events), std::vector{events.front()});
}

TEST_F(Packs, ExpireWithTheirDayOfAttempts) {
  publish(150);
  writer.settle(successes());
  db("select postrider.make_partition('attempt', '2020-01-02')");
  db("update postrider.success set at = '2020-01-02 12:00Z' "
     "where endpoint = (select min(id) from postrider.endpoint)");
  const day old{std::chrono::year{2020} / 1 / 2};
  store::retention clean{url};
  EXPECT_EQ(std::ranges::count(clean.look().attempts, old), 1);

  // As a node from before packs drops a day.
  db("drop table postrider.attempt_20200102");
  EXPECT_EQ(std::ranges::count(clean.look().attempts, old), 1);
  EXPECT_EQ(clean.drop_attempts(old), store::retention::answer::gone);
  EXPECT_EQ(std::ranges::count(clean.look().attempts, old), 0);
  EXPECT_EQ(count("any_attempt"), "150");
}

TEST_F(Packs, RetentionLeavesEitherTableOfADayThatAnOperatorDetached) {
  const day old{std::chrono::year{2020} / 1 / 2};
  store::retention clean{url};
  for (const std::string kept : {"attempt", "success"}) {
    db("select postrider.make_partition('attempt', '2020-01-02')");
    db(fmt::format("alter table postrider.{0} "
                   "detach partition postrider.{0}_20200102",
                   kept));
    EXPECT_EQ(clean.drop_attempts(old), store::retention::answer::gone);
    EXPECT_EQ(db.one("select string_agg(relname, ' ') from pg_class "
                     "where relkind = 'r' and relname like '%20200102'"),
              kept + "_20200102");
    db(fmt::format("drop table if exists postrider.{}_20200102", kept));
  }
}
