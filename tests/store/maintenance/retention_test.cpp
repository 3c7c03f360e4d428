#include "store/catalog/catalog.hpp"
#include "store/catalog/deliveries/deliveries.hpp"
#include "store/error.hpp"
#include "store/maintenance/retention.hpp"
#include "tests/store/backlog.hpp"
#include "tests/support/aged_rows.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <thread>

using namespace postrider;
using namespace std::chrono_literals;
using postrider::testing::backlog;
using postrider::testing::sql;
using answer = store::retention::answer;

namespace {

class Retention : public ::testing::Test,
                  protected postrider::testing::backlog {
protected:
  Retention() { to = endpoint({"order.*"}); }

  /// Makes everything that there is so many days older, as if it had been
  /// published then; returns that day.
  day age(int days) {
    for (const auto& one : postrider::testing::make_older(days))
      db(one);
    const auto date = db.one(fmt::format(
        "select (now() at time zone 'UTC')::date - {} - '1970-01-01'::date",
        days));
    return day{std::chrono::days{std::stoi(date)}};
  }

  void end(const std::string& outcome) {
    db(fmt::format("with gone as (delete from postrider.delivery returning *) "
                   "insert into postrider.attempt (delivery, endpoint, event, "
                   "duration_ms, partition, number, sent, final, outcome, "
                   "started_at) select id, endpoint, event, 5, partition, "
                   "attempts, true, true, '{}', now() from gone",
                   outcome));
  }

  std::string events() { return count("event"); }
  /// Open deliveries of which the payload is gone: there must never be any.
  std::string orphans() {
    return db.one("select count(*) from postrider.delivery where event "
                  "not in (select id from postrider.event offset 0)");
  }

  store::retention clean{url};
  std::string to;
};

} // namespace

// S2.28
TEST_F(Retention, DropsADayOfEventsThatNothingNeeds) {
  publish(3);
  end("succeeded");
  const auto past = age(40);
  publish(2);
  EXPECT_EQ(clean.drop_events(past, past), answer::gone);
  EXPECT_EQ(events(), "2");
  const auto left = clean.look();
  EXPECT_EQ(std::count(left.events.begin(), left.events.end(), past), 0);
  EXPECT_EQ(std::count(left.attempts.begin(), left.attempts.end(), past), 1);
  EXPECT_EQ(clean.drop_attempts(past), answer::gone);
  EXPECT_EQ(count("attempt"), "0");
}

// PG-03: what is open is never lost, whatever its age and state.
TEST_F(Retention, KeepsADayOfWhichAnyDeliveryIsOpen) {
  endpoint({"order.*"});
  publish(1); // for both
  const auto past = age(40);
  for (const auto* state :
       {"state = 'queued', due_at = null", "state = 'retrying', due_at = now()",
        "state = 'held', due_at = 'infinity'"}) {
    db(fmt::format("update postrider.delivery set {}", state));
    EXPECT_EQ(clean.drop_events(past, past), answer::needed) << state;
    EXPECT_EQ(clean.kept().need, day_need::open);
  }
  db("delete from postrider.delivery where endpoint = " + to);
  EXPECT_EQ(clean.drop_events(past, past), answer::needed);
  end("succeeded");
  EXPECT_EQ(clean.drop_events(past, past), answer::gone);
}

// PG-02: the age counts from the end, not from the beginning.
TEST_F(Retention, KeepsADayWithADeadLetterThatMayBeRetried) {
  publish(1);
  const auto past = age(40);
  for (const auto* outcome : {"failed", "cancelled"}) {
    if (outcome != std::string{"failed"}) {
      db("delete from postrider.attempt");
      publish(1);
      age(40);
    }
    end(outcome); // just now
    EXPECT_EQ(clean.drop_events(past, past + std::chrono::days{10}),
              answer::needed);
    EXPECT_EQ(clean.kept().need, day_need::dead_letters);
    EXPECT_EQ(clean.drop_events(past, std::nullopt), answer::needed);
  }
  EXPECT_EQ(clean.drop_events(past, past + std::chrono::days{41}),
            answer::gone);
}

TEST_F(Retention, LetsADeadLetterGoThatWasDeliveredLater) {
  publish(1);
  const auto past = age(40);
  end("failed");
  store::catalog calm{url};
  ASSERT_EQ(store::retry_delivery(
                calm, store::list_deliveries(calm, {}, {}).rows.at(0).id),
            store::retry_answer::scheduled);
  EXPECT_EQ(clean.drop_events(past, past), answer::needed);
  EXPECT_EQ(clean.kept().need, day_need::open);
  end("succeeded");
  EXPECT_EQ(clean.drop_events(past, past), answer::gone);
}

TEST_F(Retention, LetsADeadLetterGoThatWasReplayedAndArrived) {
  publish(1);
  const auto past = age(40);
  end("failed");
  ASSERT_EQ(clean.drop_events(past, past), answer::needed);
  db("with made as (insert into postrider.delivery (endpoint, stream, "
     "deadline, "
     "event, size, partition) select endpoint, 0, now() + '1 h', event, 2, "
     "partition from postrider.attempt returning *) "
     "insert into postrider.replayed select event, endpoint, id from made");
  end("succeeded");
  EXPECT_EQ(clean.drop_events(past, past), answer::gone);
}

// A look that was right before somebody put a dead letter back would cost its
// payload.
TEST_F(Retention, DoesNotBeginWhileADeadLetterIsPutBack) {
  publish(1);
  const auto past = age(40);
  end("failed");
  const auto aged = past + std::chrono::days{41};
  sql retrying{url};
  retrying("begin");
  retrying("select pg_advisory_xact_lock_shared(7305452004)");
  EXPECT_EQ(clean.drop_events(past, aged), answer::busy);
  store::catalog calm{url};
  ASSERT_EQ(store::retry_delivery(
                calm, store::list_deliveries(calm, {}, {}).rows.at(0).id),
            store::retry_answer::scheduled);
  retrying("commit");
  EXPECT_EQ(clean.drop_events(past, aged), answer::needed);
  EXPECT_EQ(orphans(), "0");
}

TEST_F(Retention, MakesPuttingBackWaitAndThenFindNothing) {
  publish(1);
  const auto past = age(40);
  end("failed");
  store::catalog calm{url};
  const auto id = store::list_deliveries(calm, {}, {}).rows.at(0).id;
  sql other{url};
  other("begin");
  other("select pg_advisory_xact_lock(7305452004)");
  auto answered = store::retry_answer::scheduled;
  std::thread retrying{[&] { answered = store::retry_delivery(calm, id); }};
  EXPECT_TRUE(postrider::testing::eventually([&] {
    return db.one("select count(*) from pg_locks where locktype = 'advisory' "
                  "and not granted and database = (select oid from pg_database "
                  "where datname = current_database())")
           == "1";
  }));
  other("drop table postrider."
        + db.one("select tableoid::regclass::text "
                 "from postrider.event")
              .substr(10));
  other("commit");
  retrying.join();
  EXPECT_EQ(answered, store::retry_answer::event_dropped);
  EXPECT_EQ(orphans(), "0");
  EXPECT_EQ(clean.look().events.size(), 9u);
  EXPECT_EQ(std::ranges::count(clean.look().events, past), 0);
}

TEST_F(Retention, DropsADayWhileAProducerKeepsPublishingBatches) {
  publish(1);
  end("succeeded");
  const auto past = age(40);
  const std::jthread producing{[&](const std::stop_token& stop) {
    sql producer{url};
    while (!stop.stop_requested())
      ASSERT_NO_THROW(producer("select postrider.publish_many('{t,t}', "
                               "'{a,a}', '{1,2}'::text[])"));
  }};
  EXPECT_TRUE(postrider::testing::eventually([&] {
    return db.one("select count(*) > 4 from postrider.event") == "t";
  }));
  EXPECT_TRUE(postrider::testing::eventually(
      [&] { return clean.drop_events(past, past) == answer::gone; }));
}

// B-25: whoever reads or has written for long is not waited for, and nobody is
// made to wait behind it for longer than a moment.
TEST_F(Retention, GivesWayToWhoeverUsesTheTable) {
  publish(1);
  end("succeeded");
  const auto past = age(40);
  sql slow{url};
  slow("begin");
  slow("select count(*) from postrider.event");
  const auto from = std::chrono::steady_clock::now();
  EXPECT_EQ(clean.drop_events(past, past), answer::busy);
  EXPECT_LT(std::chrono::steady_clock::now() - from, 5s);
  publish(1); // its partition and the parent are free again
  slow("commit");
  EXPECT_EQ(clean.drop_events(past, past), answer::gone);
}

TEST_F(Retention, WaitsForATransactionThatHasWrittenThatDay) {
  publish(1);
  end("succeeded");
  const auto past = age(40);
  sql late{url};
  late("begin");
  late("update postrider.event set producer = 'x'"); // as an insert would lock
  EXPECT_EQ(clean.drop_events(past, past), answer::busy);
  late("commit");
  EXPECT_EQ(clean.drop_events(past, past), answer::gone);
}

TEST_F(Retention, IsDoneByOneNodeAtATime) {
  const auto past = age(40);
  sql other{url};
  other("begin");
  other("select pg_advisory_xact_lock(7305452004)");
  EXPECT_EQ(clean.drop_events(past, past), answer::busy);
  EXPECT_EQ(clean.drop_attempts(past), answer::busy);
  other("commit");
  EXPECT_EQ(clean.drop_events(past, past), answer::gone);
  EXPECT_EQ(clean.drop_attempts(past), answer::gone);
  // Another has done it meanwhile.
  EXPECT_EQ(clean.drop_events(past, past), answer::gone);
}

