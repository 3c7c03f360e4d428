#include "store/catalog/catalog.hpp"
#include "store/catalog/deliveries/dead_letters.hpp"
#include "store/catalog/deliveries/deliveries.hpp"
#include "store/catalog/deliveries/delivery_filter.hpp"
#include "store/catalog/deliveries/operations.hpp"
#include "store/catalog/endpoints/endpoints.hpp"
#include "store/catalog/endpoints/health_view.hpp"
#include "store/error.hpp"
#include "store/maintenance/replayer.hpp"
#include "tests/store/backlog.hpp"
#include "tests/store/maintenance/purging.hpp"

#include <atomic>
#include <gtest/gtest.h>
#include <thread>

using namespace postrider;
using postrider::testing::backlog;
using store::replay_choice;
using store::replay_filter;

namespace {

class Replay : public ::testing::Test, protected postrider::testing::backlog {
protected:
  Replay() { to = endpoint({"order.*"}); }

  /// Publishes and ends them as the settler would.
  void end(int count, const std::string& outcome,
           const std::string& type = "order.a") {
    publish(count, type);
    end_open(outcome);
  }
  void end_open(const std::string& outcome, const std::string& which = "true") {
    db(fmt::format(
        "with gone as (delete from postrider.delivery where {3} returning *) "
        "insert into postrider.attempt (delivery, endpoint, event, "
        "duration_ms, partition, number, status, sent, final, outcome, "
        "reason, started_at) select id, endpoint, event, 5, partition, "
        "attempts, {1}, true, true, '{0}', {2}, now() from gone",
        outcome, outcome == "succeeded" ? 200 : 503,
        outcome == "succeeded" ? "null" : "'exhausted'", which));
  }
  /// Does all steps that there are, without their pauses.
  void finish() {
    while (steps.next()) {
      db("update postrider.operation set next_at = now()");
      steps.work();
    }
  }
  store::operation_row replay(const replay_filter& filter,
                              double rate = 10'000) {
    const auto made = store::start_replay(calm, filter, rate);
    EXPECT_TRUE(made);
    finish();
    return *store::find_operation(calm, made->id);
  }
  static replay_filter of(replay_choice which) {
    replay_filter out;
    out.which = which;
    return out;
  }
  uuid public_id(const std::string& key) {
    return *parse_uuid(
        db.one("select public_id from postrider.endpoint where id = " + key));
  }

  store::catalog calm{url};
  store::replayer steps{url};
  std::string to;
};

// S1.114, S2.28, S3.77, S3.78: a new delivery of the same event, in the order
// of the first.
TEST_F(Replay, MakesNewDeliveriesOfTheSameEventsInTheirOrder) {
  end(1'200, "failed");
  end(3, "succeeded");
  const auto last = db.one("select max(delivery) from postrider.attempt");
  const auto counted = store::count_replay(calm, {});
  EXPECT_EQ(counted->count, 1'200);
  const auto done = replay({});
  EXPECT_EQ(done.state, "done");
  EXPECT_EQ(done.done, 1'200);
  EXPECT_EQ(done.total, 1'200);
  EXPECT_EQ(done.skipped, 0);
  EXPECT_EQ(count("delivery"), "1200");
  EXPECT_EQ(db.one("select min(id) > " + last
                   + " and bool_and(attempts = 0 and state = 'queued') "
                     "from postrider.delivery"),
            "t");
  EXPECT_EQ(db.one("select bool_and(ordered) from (select d.id > lag(d.id) "
                   "over (order by a.delivery) is not false as ordered "
                   "from postrider.delivery d join postrider.attempt a "
                   "on a.event = d.event) o"),
            "t");
}

TEST_F(Replay, CountsOnlyTheLatestDeliveryOfAnEvent) {
  end(5, "failed");
  EXPECT_EQ(replay({}).done, 5);
  // They are open again, and so nothing that failed.
  EXPECT_EQ(replay({}).done, 0);
  end_open("succeeded");
  EXPECT_EQ(replay({}).done, 0);
  EXPECT_EQ(replay(of(replay_choice::succeeded)).done, 5);
  end_open("failed");
  EXPECT_EQ(replay({}).done, 5);
}

TEST_F(Replay, TakesWhatTheFilterMeans) {
  const auto other = endpoint({"other.*"});
  end(3, "failed");
  end(2, "failed", "other.a");
  end(4, "cancelled", "other.b");
  const auto counted = [&](const replay_filter& filter) {
    return store::count_replay(calm, filter)->count;
  };
  EXPECT_EQ(counted({}), 5);
  EXPECT_EQ(counted(of(replay_choice::cancelled)), 4);
  replay_filter by;
  by.type = "other.*";
  EXPECT_EQ(counted(by), 2);
  by = {};
  by.endpoints = {public_id(other)};
  EXPECT_EQ(counted(by), 2);
  by = {};
  by.error = "http_5xx";
  EXPECT_EQ(counted(by), 5);
  by.error = "http_4xx";
  EXPECT_EQ(counted(by), 0);
  by = {};
  by.tenant = "nobody";
  EXPECT_EQ(counted(by), 0);
  by = {};
  const auto now = std::chrono::floor<std::chrono::milliseconds>(
      std::chrono::system_clock::now());
  by.since = now - std::chrono::hours{1};
  by.until = now + std::chrono::hours{1};
  EXPECT_EQ(counted(by), 5);
  by.until = by.since;
  EXPECT_EQ(counted(by), 0);
  by.until.reset();
  by.since = now + std::chrono::hours{1};
  EXPECT_EQ(counted(by), 0);
  by = {};
  by.endpoints = {uuid{}};
  EXPECT_FALSE(store::count_replay(calm, by));
  EXPECT_FALSE(store::start_replay(calm, by, 1));
}

// Of a new endpoint: what it would have got had it been there.
TEST_F(Replay, BringsWhatAnEndpointNeverHad) {
  end(700, "succeeded");
  end(2, "succeeded", "other.a");
  const auto late = endpoint({"order.*"});
  auto missing = of(replay_choice::missing);
  EXPECT_EQ(store::count_replay(calm, missing)->count, 700);
  EXPECT_EQ(replay(missing).done, 700);
  EXPECT_EQ(db.one("select count(*) from postrider.delivery where endpoint = "
                   + late),
            "700");
  EXPECT_EQ(replay(missing).done, 0);
  end_open("succeeded");
  EXPECT_EQ(replay(missing).done, 0);
  auto any = of(replay_choice::any);
  any.endpoints = {public_id(to)};
  EXPECT_EQ(replay(any).done, 700);
}

TEST_F(Replay, OfOneEventGoesToThoseThatAreNamed) {
  end(2, "succeeded");
  const auto stranger = endpoint({"other.*"});
  auto one = of(replay_choice::any);
  one.event = parse_uuid(db.one("select max(id::text) from postrider.event"));
  EXPECT_EQ(replay(one).done, 1);
  one.endpoints = {public_id(stranger)};
  EXPECT_EQ(replay(one).done, 1);
  EXPECT_EQ(db.one("select count(*) from postrider.delivery where endpoint = "
                   + stranger),
            "1");
  store::delivery_filter listed;
  listed.event = one.event;
  EXPECT_EQ(store::list_deliveries(calm, listed, {}).rows.size(), 3u);
  end_open("failed");
  EXPECT_EQ(store::list_deliveries(calm, listed, {}).rows.size(), 3u);
}

TEST_F(Replay, HonoursTheStateOfTheEndpoint) {
  const auto paused = endpoint({"order.*"});
  const auto disabled = endpoint({"order.*"});
  const auto deleted = endpoint({"order.*"});
  end(2, "failed");
  store::operate_endpoint(calm, public_id(paused), store::health_action::pause,
                          "", {});
  store::operate_endpoint(calm, public_id(disabled),
                          store::health_action::disable, "", {});
  store::delete_endpoint(calm, public_id(deleted));
  db("delete from postrider.delivery"); // what tells operators of it
  EXPECT_EQ(store::count_replay(calm, {})->count, 4);
  const auto done = replay({});
  EXPECT_EQ(done.done, 4);
  EXPECT_EQ(done.skipped, 4);
  EXPECT_EQ(db.one("select string_agg(distinct endpoint || state, ' ' "
                   "order by endpoint || state) from postrider.delivery"),
            fmt::format("{}queued {}held", to, paused));
}

TEST_F(Replay, KeepsToItsRateAndCanBeCancelled) {
  end(40, "failed");
  const auto made = store::start_replay(calm, {}, 10);
  ASSERT_TRUE(made);
  const auto before = db.one("select quote_literal(now())");
  EXPECT_EQ(steps.work()->made, 5);
  EXPECT_EQ(count("operation where next_at - interval '500 ms' between "
                  + before + " and now()"),
            "1");
  db("update postrider.operation set next_at = now() + interval '1 h'");
  EXPECT_FALSE(steps.work()) << "not before its time";
  const auto wait = steps.next();
  ASSERT_TRUE(wait);
  EXPECT_GT(wait->count(), 3'000'000);
  EXPECT_LE(wait->count(), 3'600'001);
  using answer = store::cancel_operation_answer;
  EXPECT_EQ(store::cancel_operation(calm, made->id), answer::cancelled);
  EXPECT_EQ(store::cancel_operation(calm, made->id), answer::cancelled);
  EXPECT_FALSE(steps.next());
  EXPECT_EQ(store::find_operation(calm, made->id)->state, "cancelled");
  EXPECT_EQ(store::find_operation(calm, made->id)->done, 5);
  EXPECT_EQ(count("delivery"), "5");
  EXPECT_EQ(store::cancel_operation(calm, uuid{}), answer::not_found);
  EXPECT_EQ(store::cancel_operation(calm, replay({}).id), answer::ended);
}

// Of nodes that work at once each has an operation, or the next step, alone.
TEST_F(Replay, IsDoneOnceByManyNodes) {
  end(3'000, "failed");
  const auto made = store::start_replay(calm, {}, 1'000);
  ASSERT_TRUE(made);
  std::atomic<std::int64_t> sum{0};
  {
    std::vector<std::jthread> nodes;
    for (int i = 0; i < 4; ++i)
      nodes.emplace_back([&] {
        store::replayer one{url};
        while (const auto wait = one.next()) {
          std::this_thread::sleep_for(*wait);
          if (const auto did = one.work())
            sum += did->made;
        }
      });
  }
  EXPECT_EQ(sum, 3'000);
  EXPECT_EQ(db.one("select count(distinct event) || ' ' || count(*) "
                   "from postrider.delivery"),
            "3000 3000");
}

TEST_F(Replay, IsRefusedWhenTooManyRun) {
  replay_filter mine;
  mine.tenant = "t";
  for (int i = 0; i < store::operation_row::most_of_tenant; ++i)
    ASSERT_TRUE(store::start_replay(calm, mine, 1));
  EXPECT_THROW(store::start_replay(calm, mine, 1), store::error);
  EXPECT_TRUE(store::start_replay(calm, {}, 1)) << "of the platform";
  const auto page = store::list_operations(calm, "t", {0, 3});
  ASSERT_EQ(page.rows.size(), 3u);
  EXPECT_EQ(store::list_operations(calm, "t", {page.next, 3}).rows.size(), 2u);
  store::cancel_operation(calm, page.rows[1].id);
  EXPECT_EQ(store::list_operations(calm, "t", {}, "running").rows.size(), 4u);
  EXPECT_EQ(store::list_operations(calm, {}, {}, "cancelled").rows.at(0).id,
            page.rows[1].id);
}

// What an endpoint has missed comes back under its own ids, however much it is
// and whichever node goes on.
TEST_F(Replay, BringsBackInTheBackgroundWhatIsTooMuchForOneCall) {
  const auto other = endpoint({"other.*"});
  end(5'600, "failed");
  end(2, "failed", "other.a");
  store::dead_letter_filter filter;
  filter.endpoint = public_id(to);
  const auto begun = store::start_recovery(calm, filter);
  ASSERT_TRUE(begun);
  EXPECT_EQ(begun->kind, "retry");
  EXPECT_EQ(begun->state, "running");
  EXPECT_EQ(begun->done, 5'000);
  EXPECT_EQ(count("delivery"), "5000");
  // Nodes that would take it for a replay look here.
  EXPECT_EQ(db.one("select count(*) from postrider.operation "
                   "where state = 'running' and next_at <= now()"),
            "0");
  ASSERT_TRUE(steps.next());
  EXPECT_EQ(steps.next()->count(), 0);
  publish(1);
  end_open("failed", "id > 5600"); // later, and so another matter
  db("insert into postrider.delivery (id, endpoint, stream, deadline, event, "
     "size, partition) select delivery, endpoint, 0, now(), event, 2, "
     "partition "
     "from postrider.attempt where delivery = 5001");
  const auto before = db.one("select quote_literal(now())");
  ASSERT_TRUE(steps.work());
  EXPECT_EQ(count("operation where done > 5000 and due_at "
                  "- (done - 5000) / rate * interval '1 s' >= "
                  + before),
            "1")
      << "it keeps to a rate";
  EXPECT_EQ(db.one("select next_at from postrider.operation"), "infinity");
  finish();
  const auto done = *store::find_operation(calm, begun->id);
  EXPECT_EQ(done.state, "done");
  EXPECT_EQ(done.done, 5'599);
  EXPECT_EQ(db.one("select concat_ws(' ', count(*), count(distinct id), "
                   "min(id), max(id)) from postrider.delivery"),
            "5600 5600 1 5600");
  const auto rest = store::start_recovery(calm, filter);
  EXPECT_EQ(rest->state, "done");
  EXPECT_EQ(rest->done, 1);
  filter.endpoint = public_id(other);
  EXPECT_EQ(store::start_recovery(calm, filter)->done, 2);
}

TEST_F(Replay, LeavesToNewerNodesWhatItDoesNotKnow) {
  end(3, "failed");
  db("alter table postrider.operation drop constraint operation_kind_check");
  ASSERT_TRUE(store::start_replay(calm, {}, 1));
  db("update postrider.operation set kind = 'of another version'");
  EXPECT_FALSE(steps.next());
  EXPECT_FALSE(steps.work());
  EXPECT_EQ(count("delivery"), "0");
  db("update postrider.operation set kind = 'replay'");
  EXPECT_TRUE(steps.work());
}

TEST_F(Replay, IsForgottenWithItsEvents) {
  end(3, "failed");
  replay({});
  using postrider::testing::purge_all;
  EXPECT_EQ(purge_all(url, "operation") + purge_all(url, "replayed"), 0);
  EXPECT_EQ(count("replayed"), "3");
  db("update postrider.operation set ended_at = now() - interval '31 days'");
  db("insert into postrider.replayed values "
     "(postrider.uuid_at('2020-01-01'), 1, 1)");
  EXPECT_EQ(purge_all(url, "operation") + purge_all(url, "replayed"), 2);
  EXPECT_EQ(count("replayed"), "3");
  EXPECT_EQ(count("operation"), "0");
}

} // namespace
