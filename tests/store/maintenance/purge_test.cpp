#include "store/maintenance/task_progress.hpp"
#include "tests/store/backlog.hpp"
#include "tests/store/maintenance/purging.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>

using namespace postrider;
using namespace std::chrono_literals;
using postrider::testing::purge_all;
using postrider::testing::sql;

namespace {

using purge_state = store::purge_cursor::state;

class Purge : public ::testing::Test, protected postrider::testing::backlog {
protected:
  /// Keys from 31 days ago on, `apart` from each other.
  void add_old_keys(int count, const char* apart = "1 ms",
                    const char* prefix = "k") {
    db(fmt::format("insert into postrider.event_key select 't', '{}' || n, "
                   "gen_random_uuid(), '', now() - interval '31 d' + n * "
                   "interval '{}' from generate_series(1, {}) as n",
                   prefix, apart, count));
  }

  /// One step by a node that has just started.
  store::purge_cursor::result step_keys() {
    return store::purge_cursor{store::purge_of("event_key")}.step(link, {}, 1h);
  }

  /// Of `event_key` and its indexes, by `link`.
  int key_pages() {
    link.execute("select pg_stat_force_next_flush()");
    return link
        .execute("select heap_blks_hit + heap_blks_read + idx_blks_hit + "
                 "idx_blks_read from pg_statio_user_tables "
                 "where relname = 'event_key'")[0][0]
        .as<int>();
  }

  std::chrono::milliseconds lag_of(const std::string& task) {
    const auto all = store::read_task_lags(link);
    return std::ranges::find(all, task, &store::task_lag::task)->lag;
  }

  void delete_long_ago(const std::string& id) {
    db(fmt::format("update postrider.endpoint set deleted_at = now() - "
                   "interval '100 d' where id = {}",
                   id));
  }

  store::session link{url, "test"};
};

TEST_F(Purge, CostsTheSameHoweverManyWentBeforeUnderAnOldSnapshot) {
  // `key_pages` would count what autovacuum reads too.
  db("alter table postrider.event_key set (autovacuum_enabled = false)");
  add_old_keys(40'000);
  db("analyze postrider.event_key");
  sql dump{url};
  dump("begin isolation level repeatable read; select 1");
  std::vector<int> pages;
  for (int chunk = 0; chunk < 8; ++chunk) {
    const int before = key_pages();
    ASSERT_EQ(step_keys().deleted, 5'000);
    pages.push_back(key_pages() - before);
  }
  EXPECT_LT(pages.back(), pages.front() + 50);
  const int before = key_pages();
  while (step_keys().then != purge_state::done) {
  }
  EXPECT_LT(key_pages() - before, 50);
}

TEST_F(Purge, DeletesOnlyExpiredKeysAndNoneThatAreKeptForEver) {
  add_old_keys(3, "11 h"); // the last is 29.6 days old
  EXPECT_EQ(purge_all(url, "event_key", {.keys = 0s}), 0);
  EXPECT_EQ(purge_all(url, "event_key"), 2);
  EXPECT_EQ(db.one("select key from postrider.event_key"), "k3");
  EXPECT_EQ(purge_all(url, "event_key", {.keys = 24h}, true), 1);
}

TEST_F(Purge, GetsPastManyRowsWithOneTime) {
  add_old_keys(16'000, "0");
  EXPECT_EQ(purge_all(url, "event_key"), 16'000);
}

TEST_F(Purge, ReturnsForLockedLateAndBackDatedRows) {
  add_old_keys(5);
  sql other{url};
  other("begin; select from postrider.event_key where key = 'k2' for update");
  other("insert into postrider.event_key values "
        "('t', 'late', gen_random_uuid(), '', now() - interval '32 d')");
  EXPECT_EQ(purge_all(url, "event_key"), 4);
  other("commit");
  db("insert into postrider.event_key values "
     "('t', 'old', gen_random_uuid(), '', '-infinity')");
  std::int64_t deleted = 0;
  EXPECT_TRUE(postrider::testing::eventually(
      [&] { return (deleted += purge_all(url, "event_key", {}, true)) == 3; }));
}

TEST_F(Purge, IsBehindUntilSomeNodeFinishesARound) {
  purge_all(url, "event_key");
  EXPECT_EQ(lag_of("event_key"), 0ms);
  db("update postrider.maintenance_task "
     "set due_at = now() - interval '5 h', position = 'epoch'");
  add_old_keys(5'001);
  sql other{url};
  other("begin; select pg_advisory_xact_lock(7305454, hashtext('event_key'))");
  EXPECT_EQ(step_keys().then, purge_state::busy);
  EXPECT_EQ(purge_all(url, "audit_log", {}, true), 0);
  other("commit");
  EXPECT_EQ(step_keys().then, purge_state::more);
  EXPECT_GE(lag_of("event_key"), 5h);
  EXPECT_EQ(purge_all(url, "event_key"), 1);
  EXPECT_EQ(lag_of("event_key"), 0ms);
}

TEST_F(Purge, KeepsADeletedEndpointWhileAnythingNeedsIt) {
  const auto queued = endpoint({"order.*"});
  publish(1);
  const auto [unused, attempted, imported, replayed, recent, newest] =
      std::array{endpoint({"a"}), endpoint({"a"}), endpoint({"a"}),
                 endpoint({"a"}), endpoint({"a"}), endpoint({"a"})};
  db(fmt::format(
      "insert into postrider.attempt (delivery, endpoint, event, duration_ms, "
      "partition, number, sent, final, outcome, started_at) values (9, {}, "
      "gen_random_uuid(), 0, 7, 0, true, true, 'succeeded', now())",
      attempted));
  db(fmt::format(
      "insert into postrider.imported_endpoint values ('t', 'k', {})",
      imported));
  db(fmt::format("insert into postrider.operation (public_id, kind, which, "
                 "endpoints, rate, upto_delivery) values (gen_random_uuid(), "
                 "'replay', 'any', '{{{}}}', 1, 1)",
                 replayed));
  db(fmt::format(
      "update postrider.endpoint set deleted_at = now() - interval '80 d' "
      "where id = {}",
      recent));
  for (const auto& id : {queued, unused, attempted, imported, replayed, newest})
    delete_long_ago(id);
  EXPECT_EQ(purge_all(url, "endpoint", {.events = 0s}), 0);
  EXPECT_EQ(purge_all(url, "endpoint", {.attempts = 0s}), 0);
  EXPECT_EQ(purge_all(url, "endpoint"), 1);
  EXPECT_EQ(count(fmt::format("endpoint where id = {}", unused)), "0");

  endpoint({"a"}); // has the highest version now
  db("delete from postrider.delivery; delete from postrider.attempt; "
     "delete from postrider.operation");
  EXPECT_EQ(purge_all(url, "endpoint"), 4);
  EXPECT_EQ(
      count(fmt::format("endpoint where id in ({}, {})", imported, recent)),
      "2");
}

TEST_F(Purge, AsksOnlyTheDaysOnWhichADeletedEndpointHadAttempts) {
  const auto [unused, attempted] = std::array{endpoint({"a"}), endpoint({"a"})};
  db("select postrider.make_partition('attempt', postrider.utc_day() - ago) "
     "from unnest(array[20, 49, 50]) as ago");
  db(fmt::format(
      "insert into postrider.attempt (at, delivery, endpoint, event, "
      "duration_ms, partition, number, sent, final, outcome, started_at) "
      "values (now() - interval '1200 h', 9, {}, gen_random_uuid(), 0, 7, 0, "
      "true, true, 'succeeded', now())",
      attempted));
  delete_long_ago(unused);
  delete_long_ago(attempted);
  endpoint({"a"}); // has the highest version now
  sql other{url};
  other("begin; lock table postrider."
        + db.one("select postrider.partition_name('attempt', "
                 "postrider.utc_day() - 20)"));
  store::purge_cursor cursor{store::purge_of("endpoint")};
  EXPECT_EQ(cursor.step(link, {}, 1h).deleted, 1);
  EXPECT_EQ(count(fmt::format("endpoint where id = {}", attempted)), "1");
}

TEST_F(Purge, KeepsAFormerUrlWhileAttemptsAreAsOld) {
  const auto id = endpoint({"a"});
  for (const auto* next : {"http://b/", "http://c/"})
    db(fmt::format("update postrider.endpoint set url = '{}' where id = {}",
                   next, id));
  EXPECT_EQ(purge_all(url, "endpoint_url"), 0);
  db("update postrider.endpoint_url set replaced_at = replaced_at - interval "
     "'1 d' * case url when 'http://b/' then 100 else 200 end");
  db("select postrider.make_partition('attempt', postrider.utc_day() - 150)");
  EXPECT_EQ(purge_all(url, "endpoint_url"), 1);
  EXPECT_EQ(db.one("select string_agg(url, ' ' order by version) "
                   "from postrider.endpoint_url"),
            "http://b/ http://c/");
}

TEST_F(Purge, KeepsTheCountersOfStreamsThatAnEndpointCanUse) {
  const auto [alone, deleted, member, left] = std::array{
      endpoint({"a"}), endpoint({"a"}), endpoint({"a"}), endpoint({"a"})};
  const auto join = [&](const std::string& id, int group) {
    db(fmt::format("update postrider.endpoint set group_id = {} where id = {}",
                   group, id));
  };
  join(member, -1);
  join(left, -1);
  join(left, -2);
  join(left, -3);
  delete_long_ago(deleted);
  const auto scopes = fmt::format("unnest(array[{}, {}, {}, -1, -2]) as scope",
                                  alone, deleted, member);
  db("insert into postrider.stream_floor select scope, 1 from " + scopes);
  db("insert into postrider.stream_counter select scope, n, 1, 1 from " + scopes
     + ", generate_series(-1, case scope when -2 then 6000 else 0 end) as n");
  EXPECT_EQ(purge_all(url, "stream_counter"), 0);
  db("update postrider.retired_scope set retired_at = now() - interval '92 d'");
  EXPECT_EQ(purge_all(url, "stream_counter", {.dead_letters = 0s}), 0);
  purge_all(url, "stream_counter");
  for (const std::string table : {"stream_counter", "stream_floor"})
    EXPECT_EQ(
        db.one("select array_agg(distinct scope) from postrider." + table),
        fmt::format("{{-1,{}}}", alone));
  EXPECT_EQ(count("stream_counter"), "4");
  EXPECT_EQ(count("retired_scope"), "0");
}

TEST_F(Purge, KeepsWhatTellsTheEventsOfADeletedTenantApart) {
  db("select postrider.make_partition('event', postrider.utc_day() - 50)");
  db("insert into postrider.tenant_reuse values "
     "('gone', postrider.uuid_at(now() - interval '60 d'), null), "
     "('has_events', postrider.uuid_at(now() - interval '40 d'), null), "
     "('cached', postrider.uuid_at(now() - interval '60 d'), now() + '1 h'), "
     "('was_cached', null, now() - interval '60 d')");
  EXPECT_EQ(purge_all(url, "tenant_reuse"), 2);
  EXPECT_EQ(count("tenant_reuse where tenant in ('has_events', 'cached')"),
            "2");
}

TEST_F(Purge, KeepsTheUsageOfThisMonth) {
  db("insert into postrider.tenant (id) values ('idle')");
  db("insert into postrider.monthly_events values "
     "('t', date_trunc('month', now()), 1), ('idle', '2020-01-01', 1)");
  EXPECT_EQ(purge_all(url, "monthly_events"), 1);
  EXPECT_EQ(db.one("select tenant from postrider.monthly_events"), "t");
}

} // namespace
