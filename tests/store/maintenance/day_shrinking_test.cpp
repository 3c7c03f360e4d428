#include "store/catalog/catalog.hpp"
#include "store/catalog/events/events.hpp"
#include "store/maintenance/retention.hpp"
#include "tests/store/backlog.hpp"

#include <gtest/gtest.h>

#include <chrono>
#include <optional>
#include <thread>

namespace postrider::testing {
namespace {

/// The expired day 2020-01-02, whose events are numbered from 1.
class ExpiredDay : public ::testing::Test, protected backlog {
protected:
  using answer = store::retention::answer;
  static constexpr day past{std::chrono::year{2020} / 1 / 2};

  ExpiredDay() {
    to = endpoint({"order.*"});
    db("select postrider.make_partitions(1)");
    db("select postrider.make_partition('event', '2020-01-02')");
  }

  /// SQL for the id of the event with this number; a day has 86.4 million.
  static std::string id_of(const std::string& number) {
    return "(left(postrider.uuid_at('2020-01-02 00:00Z'::timestamptz + "
           + number + " * interval '1 ms')::text, 14) "
           + "|| '7000-8000-000000000000')::uuid";
  }

  void store_events(int count, int payload_bytes = 32) {
    db(fmt::format("insert into postrider.event (id, tenant, kind, type, key, "
                   "content_type, deliveries, payload) select {}, 't', "
                   "'event', 'order.a', n, 'text/plain', 1, "
                   "repeat(md5(n::text), {})::bytea "
                   "from generate_series(1, {}) n",
                   id_of("n"), payload_bytes / 32, count));
  }

  void hold(int first, int last) {
    db(fmt::format("insert into postrider.delivery (endpoint, stream, deadline,"
                   " event, size, partition, state, due_at) select {}, 0, "
                   "now(), {}, 2, 7, 'held', 'infinity' "
                   "from generate_series({}, {}) n",
                   to, id_of("n"), first, last));
  }

  /// Final attempts of deliveries that have the numbers of their events.
  void end(int first, int last, const std::string& outcome, int number = 0) {
    db(fmt::format("insert into postrider.attempt (delivery, endpoint, event, "
                   "duration_ms, partition, number, sent, final, outcome, "
                   "reason, started_at) select n, {}, {}, 0, 7, {}, true, true,"
                   " '{}', 'evicted', now() from generate_series({}, {}) n",
                   to, id_of("n"), number, outcome, first, last));
  }

  static answer finish(store::retention& node, day which = past) {
    auto last = answer::working;
    for (int calls = 0; last == answer::working && calls < 1000; ++calls)
      last = node.drop_events(which, which);
    return last;
  }

  /// The numbers of the day's events, as ranges such as `{[1,4)}`.
  std::string numbers() {
    return db.one("select range_agg(int4range(n, n + 1)) from "
                  "(select key::int as n from postrider.event offset 0) e");
  }

  /// Runs `job` on a node of its own, and returns by how much it raised a sum
  /// over pg_stat_user_tables.
  template <class Job>
  int counted(const std::string& sum, Job job) {
    const auto read = [&] {
      db("select pg_stat_force_next_flush()");
      EXPECT_TRUE(eventually([&] {
        return db.one("select count(*) from pg_stat_activity where datname = "
                      "current_database() and application_name = "
                      "'postrider retention'")
               == "0";
      }));
      return std::stoi(db.one(sum));
    };
    const auto before = read();
    {
      store::retention node{url};
      job(node);
    }
    return read() - before;
  }

  store::retention clean{url};
  std::string to;
};

/// What Citus does not have.
class DayCopy : public ExpiredDay {
protected:
  /// Leaves the first 1,000 of 2,500 needed events copied.
  void begin_copying() {
    store_events(6000);
    hold(1, 2500);
    ASSERT_EQ(clean.drop_events(past, past), answer::working);
    ASSERT_EQ(count("copy_of_event_20200102"), "1000");
  }

  bool has_copy() {
    return db.one("select to_regclass('postrider.copy_of_event_20200102') "
                  "is not null")
           == "t";
  }

  void erase(int number) {
    store::catalog calm{url};
    ASSERT_TRUE(store::erase_payload(
        calm, *parse_uuid(db.one("select " + id_of(std::to_string(number))))));
  }

  std::string erased(const std::string& table) {
    return db.one("select string_agg(key, ',' order by id) from postrider."
                  + table + " where payload = '' and erased_at is not null");
  }
};

TEST_F(ExpiredDay, KeepsExactlyTheEventsThatAreNeeded) {
  store_events(20);
  hold(1, 1);
  db(fmt::format("insert into postrider.scheduled_delivery values "
                 "(900, {}, now() + '1 day', {}, 7)",
                 to, id_of("2")));
  end(3, 3, "failed");
  end(4, 4, "cancelled");
  end(5, 7, "failed");
  end(5, 5, "succeeded", 1);
  db(fmt::format("insert into postrider.replayed values ({}, {}, 901)",
                 id_of("6"), to));
  end(8, 20, "succeeded");
  const auto* rows = "select string_agg(e::text, ' ' order by id) from (select "
                     "* from postrider.event where key::int in (1, 2, 3, 4, 7) "
                     "offset 0) e";
  const auto before = db.one(rows);
  EXPECT_EQ(finish(clean), answer::needed);
  EXPECT_TRUE(clean.kept().reduced);
  EXPECT_EQ(numbers(), "{[1,5),[7,8)}");
  EXPECT_EQ(db.one(rows), before);
}

TEST_F(ExpiredDay, TellsACancellationFromADeadLetter) {
  store_events(2);
  end(1, 1, "cancelled");
  EXPECT_EQ(finish(clean), answer::needed);
  EXPECT_EQ(clean.kept().cancelled_for, "evicted");
  end(1, 1, "failed", 1);
  EXPECT_EQ(finish(clean), answer::needed);
  EXPECT_EQ(clean.kept().need, day_need::dead_letters);
  EXPECT_EQ(clean.kept().cancelled_for, std::nullopt);
}

TEST_F(ExpiredDay, ShrinksAgainOnceHalfOfItHasLapsed) {
  store_events(12);
  end(1, 10, "failed");
  ASSERT_EQ(finish(clean), answer::needed);
  end(1, 4, "succeeded", 1);
  EXPECT_EQ(finish(clean), answer::needed);
  EXPECT_TRUE(clean.kept().reduced);
  EXPECT_EQ(numbers(), "{[1,11)}");
  end(5, 5, "succeeded", 1);
  EXPECT_EQ(finish(clean), answer::needed);
  EXPECT_EQ(numbers(), "{[6,11)}");
  end(6, 10, "succeeded", 1);
  EXPECT_EQ(finish(clean), answer::gone);
}

TEST_F(ExpiredDay, FindsItsLettersInAttemptsFromBeforeTheIndex) {
  db("do $$ begin execute format('drop index if exists postrider.%s_letters', "
     "postrider.partition_name('attempt', postrider.utc_day())); end $$");
  store_events(10);
  end(-6000, -1, "cancelled"); // of the day before, and more than a chunk
  end(3, 4, "failed");
  EXPECT_EQ(finish(clean), answer::needed);
  EXPECT_EQ(numbers(), "{[3,5)}");
}

TEST_F(DayCopy, FreesTheSpaceAndKeepsTheGrants) {
  store_events(5000, 1024);
  end(77, 77, "failed");
  db("grant select on postrider.event_20200102 to postrider_producer");
  const auto* size =
      "select pg_total_relation_size('postrider.event_20200102')";
  const auto before = std::stoi(db.one(size));
  EXPECT_EQ(finish(clean), answer::needed);
  EXPECT_LT(std::stoi(db.one(size)), before / 100);
  EXPECT_FALSE(has_copy());
  EXPECT_EQ(db.one("select has_table_privilege('postrider_producer', "
                   "'postrider.event_20200102', 'select')"),
            "t");
}

TEST_F(DayCopy, IsContinuedByAnotherNodeAfterAKill) {
  begin_copying();
  const auto* first = "select xmin from postrider.{} order by id limit 1";
  const auto written =
      db.one(fmt::format(fmt::runtime(first), "copy_of_event_20200102"));
  cut("postrider retention");
  EXPECT_EQ(numbers(), "{[1,6001)}");
  store::retention next{url};
  EXPECT_EQ(finish(next), answer::needed);
  EXPECT_EQ(numbers(), "{[1,2501)}");
  EXPECT_EQ(db.one(fmt::format(fmt::runtime(first), "event")), written);
}

TEST_F(DayCopy, FollowsErasuresAtOnce) {
  begin_copying();
  erase(5);
  erase(2000);
  EXPECT_EQ(erased("copy_of_event_20200102"), "5");
  EXPECT_EQ(finish(clean), answer::needed);
  EXPECT_EQ(erased("event"), "5,2000");
}

TEST_F(DayCopy, WaitsForAnErasureThatHasNotCommitted) {
  begin_copying();
  sql erasing{url};
  erasing("begin; update postrider.event set payload = '', erased_at = now() "
          "where id = "
          + id_of("1500"));
  EXPECT_EQ(clean.drop_events(past, past), answer::busy);
  erasing("commit");
  EXPECT_EQ(finish(clean), answer::needed);
  EXPECT_EQ(erased("event"), "1500");
}

TEST_F(DayCopy, KeepsWhatBecameNeededMeanwhile) {
  begin_copying();
  hold(4000, 4000);
  end(5000, 5000, "failed");
  // A replay whose transaction is still open when the copy is complete.
  sql replaying{url};
  replaying("begin; select pg_advisory_xact_lock_shared(7305452004)");
  replaying(fmt::format("insert into postrider.delivery (endpoint, stream, "
                        "deadline, event, size, partition) "
                        "values ({}, 0, now(), {}, 2, 7)",
                        to, id_of("5500")));
  EXPECT_EQ(finish(clean), answer::busy);
  replaying("commit");
  EXPECT_EQ(finish(clean), answer::needed);
  EXPECT_EQ(numbers(), "{[1,2501),[4000,4001),[5000,5001),[5500,5501)}");
}

TEST_F(DayCopy, IsNotSwappedUnderASnapshotThatCannotSeeIt) {
  begin_copying();
  sql reader{url};
  reader("begin isolation level repeatable read");
  const auto pid = reader.one("select pg_backend_pid()");
  EXPECT_EQ(finish(clean), answer::busy);
  EXPECT_NE(clean.blockers().find("pid " + pid), std::string::npos);
  EXPECT_EQ(reader.one("select count(*) from postrider.event"), "6000");
  reader("commit");
  reader("begin isolation level repeatable read; select 1");
  EXPECT_EQ(finish(clean), answer::needed);
  EXPECT_EQ(reader.one("select count(*) from postrider.event"), "2500");
}

TEST_F(DayCopy, GivesWayToATransactionThatUsesTheEvents) {
  begin_copying();
  sql first{url};
  sql second{url};
  first("begin; lock table postrider.event in access share mode");
  EXPECT_EQ(finish(clean), answer::busy);
  second("begin; lock table postrider.event in access share mode");
  first("commit");
  EXPECT_EQ(finish(clean), answer::busy);
  EXPECT_EQ(numbers(), "{[1,6001)}");
  second("commit");
  EXPECT_EQ(finish(clean), answer::needed);
  EXPECT_EQ(numbers(), "{[1,2501)}");
}

TEST_F(DayCopy, IsMadeByTwoNodesAtOnce) {
  store_events(12000);
  hold(1, 5000);
  const auto work = [&] {
    store::retention node{url};
    EXPECT_TRUE(eventually(
        [&] { return finish(node) == answer::needed && node.kept().reduced; }));
  };
  {
    const std::jthread one{work};
    const std::jthread other{work};
  }
  EXPECT_EQ(numbers(), "{[1,5001)}");
  EXPECT_FALSE(has_copy());
}

TEST_F(DayCopy, GoesWhenAnOlderNodeShrinksTheDay) {
  begin_copying();
  db("delete from postrider.delivery");
  hold(7, 7);
  db("select postrider.shrink_day('2020-01-02', array[" + id_of("7") + "])");
  EXPECT_FALSE(has_copy());
  EXPECT_EQ(finish(clean), answer::busy);
  EXPECT_EQ(finish(clean), answer::needed);
  EXPECT_EQ(numbers(), "{[7,8)}");
}

TEST_F(DayCopy, GoesOnceItsDayIsDroppedOrNoLongerExpired) {
  begin_copying();
  clean.begin_round({past});
  EXPECT_TRUE(has_copy());
  clean.begin_round({});
  EXPECT_FALSE(has_copy());
  erase(5);
  ASSERT_EQ(clean.drop_events(past, past), answer::working);
  db("delete from postrider.delivery");
  clean.begin_round({past});
  EXPECT_EQ(finish(clean), answer::gone);
  EXPECT_FALSE(has_copy());
}

TEST_F(DayCopy, IsNeverPublished) {
  db("set client_min_messages = error; create publication p for all tables");
  const auto* published = "select string_agg(tablename, ',') from "
                          "pg_publication_tables where tablename ~ '20200102'";
  begin_copying();
  EXPECT_EQ(db.one(published), "event_20200102");
  // Once it is complete it is logged, and a change would be sent.
  sql reader{url};
  reader("begin isolation level repeatable read; select 1");
  ASSERT_EQ(finish(clean), answer::busy);
  erase(5);
  EXPECT_FALSE(has_copy());
  reader("commit");
  EXPECT_TRUE(eventually([&] { return finish(clean) == answer::needed; }));
  EXPECT_EQ(numbers(), "{[1,2501)}");
  EXPECT_EQ(erased("event"), "5");
  EXPECT_EQ(db.one(published), "event_20200102");
}

constexpr const char* attempts_read =
    "select sum(seq_tup_read + idx_tup_fetch) from pg_stat_user_tables "
    "where relname like 'attempt%'";

TEST_F(DayCopy, IsNotPrecededByReadingTheLettersOfOtherDays) {
  store_events(10);
  end(-5000, -1, "cancelled");
  db("analyze postrider.attempt");
  EXPECT_LT(counted(attempts_read,
                    [](auto& node) { EXPECT_EQ(finish(node), answer::gone); }),
            100);
}

TEST_F(DayCopy, IsNotFollowedByReadingAllLettersEachRound) {
  store_events(10000);
  end(1, 10000, "cancelled");
  db("analyze postrider.attempt");
  const auto read_in = [&](int rounds) {
    return counted(attempts_read, [&](auto& node) {
      for (int i = 0; i < rounds; ++i)
        EXPECT_EQ(finish(node), answer::needed);
    });
  };
  const auto one = read_in(1);
  EXPECT_LT(read_in(2), one + 100);
}

TEST_F(DayCopy, SharesOneScanOfTheQueueWithTheOtherDays) {
  std::vector<day> days;
  for (int i = 0; i < 5; ++i) {
    days.push_back(past + std::chrono::days{i});
    db(fmt::format("select postrider.make_partition('event', "
                   "date '2020-01-02' + {})",
                   i));
    hold(i * 86'400'000 + 1, i * 86'400'000 + 1);
  }
  EXPECT_EQ(counted("select seq_scan + idx_scan from pg_stat_user_tables "
                    "where relname = 'delivery'",
                    [&](auto& node) {
                      node.begin_round(days);
                      for (const auto which : days)
                        EXPECT_EQ(finish(node, which), answer::needed);
                    }),
            1);
}

} // namespace
} // namespace postrider::testing
