#include "store/catalog/catalog.hpp"
#include "store/catalog/deliveries/deliveries.hpp"
#include "store/maintenance/scheduler.hpp"
#include "store/queue/queue_heads.hpp"
#include "store/queue/reader.hpp"
#include "tests/store/backlog.hpp"

#include <gtest/gtest.h>

#include <array>

namespace postrider::testing {
namespace {

/// An old snapshot, and one endpoint in partition 7.
struct QueueFloor : ::testing::Test, backlog {
  static constexpr int few_pages = 30;
  static constexpr std::array<std::uint16_t, 1> mine{7};

  QueueFloor() {
    db("alter table postrider.delivery set (autovacuum_enabled = off)");
    dump("begin isolation level repeatable read");
    dump("select 1");
  }

  /// Leaves over 150 pages of dead rows.
  void deliver() {
    db(fmt::format(R"(
      insert into postrider.delivery (endpoint, stream, deadline, event, size,
                                      partition)
      select {}, -1, now(), gen_random_uuid(), 2, 7
      from generate_series(1, 12000))",
                   to));
    db("delete from postrider.delivery where stream = -1");
  }

  /// As a sampler that has just taken over.
  void sample() {
    store::pg::connection link{url, options};
    store::queue_heads{}.find(link, true);
  }

  std::int64_t number(const std::string& of) {
    return std::stoll(db.one("select " + of));
  }
  std::int64_t floor() { return number("postrider.partition_floor(7::int2)"); }

  /// The heap pages of `table` that `call` reads. It must close its
  /// connections.
  std::int64_t pages(const std::function<void()>& call,
                     const std::string& table = "delivery") {
    const auto so_far = [&] {
      EXPECT_TRUE(eventually([&] {
        return number("count(*) from pg_stat_activity where datname = "
                      "current_database() and backend_type = 'client backend'")
               == 2;
      }));
      db("select pg_stat_force_next_flush()");
      return number(fmt::format(
          "pg_stat_get_blocks_fetched('postrider.{}'::regclass)", table));
    };
    const auto before = so_far();
    call();
    return so_far() - before;
  }

  /// Compares with what a query returns, and checks that it costs little.
  void expect_cheap(const std::string& query, const std::string& result) {
    db("set enable_seqscan = off; set enable_bitmapscan = off; set jit = off");
    EXPECT_LT(pages([&] { EXPECT_EQ(db.one(query), result) << query; }),
              few_pages)
        << query;
  }

  store::pg::connection::options options{
      "sampler", {"set enable_seqscan = off", "set enable_bitmapscan = off"}};
  std::string to = endpoint({"*"});
  sql dump{url};
};

TEST_F(QueueFloor, LetsTheSamplerAndTheReaderSkipDeadRows) {
  deliver();
  publish(1);
  EXPECT_GT(pages([&] { sample(); }), 150);
  EXPECT_EQ(floor(), 12'000);
  EXPECT_LT(pages([&] { sample(); }), few_pages);
  EXPECT_LT(pages([&] {
              store::reader in{url};
              EXPECT_EQ(in.start_of(mine), 12'000);
              EXPECT_EQ(in.read(mine, 0, 20'000, {}, 10).rows.size(), 1u);
              EXPECT_EQ(in.leap(mine, 0, 20'000, {}).rows.size(), 1u);
              EXPECT_EQ(in.sweep(7, 0, 10).rows.size(), 1u);
              const std::array reopened{
                  store::lagging{7, std::stoll(to), 0, 10, true}};
              EXPECT_EQ(in.read_lagging(reopened, 20'000).size(), 1u);
            }),
            few_pages);
}

TEST_F(QueueFloor, HidesNoRetryingOrHeldRow) {
  publish(3);
  db("insert into postrider.endpoint_health (endpoint, partition, state) "
     "select id, partition, 'healthy' from postrider.endpoint");
  db("update postrider.delivery set state = 'retrying', attempts = 1, "
     "due_at = now() - id * interval '1 min' where id <> 2");
  db("update postrider.delivery set state = 'held', due_at = 'infinity' "
     "where id = 2");
  deliver();
  publish(1);
  sample();
  ASSERT_EQ(floor(), 12'003);
  const auto open = [&](int first, int most) {
    return fmt::format("select array_agg(id) from "
                       "postrider.open_deliveries({}, {}, {})",
                       to, first, most);
  };
  expect_cheap(open(0, 10), "{1,2,3,12004}");
  expect_cheap(open(2, 2), "{2,3}");
  expect_cheap("select postrider.queue_start(" + to + ")", "0");
  expect_cheap("select event from postrider.oldest_deliveries(0, 10)",
               db.one("select event from postrider.delivery where id = 1"));
  std::array<store::delivery_filter, 2> filters;
  filters[1].tenant = "t";
  for (const auto& filter : filters) {
    std::vector<std::int64_t> listed;
    EXPECT_LT(pages([&] {
                store::catalog api{url};
                for (const auto& row : list_deliveries(api, filter, {}).rows)
                  listed.push_back(row.id.id);
              }),
              2 * few_pages);
    EXPECT_EQ(listed, (std::vector<std::int64_t>{12'004, 3, 2, 1}));
  }
  store::reader in{url};
  store::swept_rows swept;
  in.sweep_retries(mine, 0, 1, swept);
  in.sweep_retries(mine, swept.retries_upto, 1, swept);
  ASSERT_EQ(swept.rows.size(), 2u);
  EXPECT_EQ(swept.rows[0].id + swept.rows[1].id, 4);
}

TEST_F(QueueFloor, LeavesTheFirstOfManyHeldRowsCheap) {
  publish(900);
  db("update postrider.delivery set state = 'held', due_at = 'infinity'");
  deliver();
  sample();
  ASSERT_EQ(floor(), 12'900);
  db("begin; set local enable_seqscan = off; set local enable_bitmapscan = "
     "off");
  const auto rows_read = [&] {
    return std::stoi(
        db.one("select idx_tup_fetch from pg_stat_xact_user_tables "
               "where relname = 'delivery'"));
  };
  const auto before = rows_read();
  EXPECT_EQ(db.one("select id from postrider.open_deliveries(" + to
                   + ", 0, 1000) limit 1"),
            "1");
  EXPECT_LT(rows_read() - before, 10);
}

TEST_F(QueueFloor, IsNotReadWholeWhenItsStatisticsSayItIsEmpty) {
  publish(1);
  own(1, 1);
  store::settler{url, node_of(1), "node"}.settle(
      settlements(delivery_state::failed));
  deliver();
  db("vacuum analyze postrider.delivery");
  sample();
  EXPECT_LT(pages([&] {
              store::catalog api{url};
              EXPECT_EQ(list_deliveries(api, {}, {}).rows.size(), 1u);
              store::delivery_filter failed;
              failed.state = delivery_state::failed;
              EXPECT_EQ(list_deliveries(api, failed, {}).rows.size(), 1u);
            }),
            few_pages);
  expect_cheap("select lost from postrider.endpoint_losses(" + to
                   + ", now() - interval '1 h', 10)",
               "1");
}

TEST_F(QueueFloor, LeavesTheProblemScanEveryEndpointWithABacklog) {
  deliver();
  sample();
  expect_cheap("select count(*) from postrider.oldest_deliveries(0, 10)", "0");
  publish(30);
  endpoint({"late"});
  publish(1, "late");
  const std::string of = "select array_agg(f) from postrider.";
  EXPECT_EQ(db.one(of + "oldest_deliveries(0, 10) f"),
            db.one(of + "first_deliveries(0, 10) f"));
}

TEST_F(QueueFloor, StaysBelowATransactionThatHasPublished) {
  store::pg::connection link{url, options};
  store::queue_heads heads;
  sql unrelated{url};
  unrelated("begin");
  unrelated("select pg_current_xact_id()");
  deliver();
  heads.find(link, true);
  EXPECT_EQ(floor(), 12'000);
  sql producer{url};
  producer("begin");
  producer("select postrider.publish('t', 'a', '{}'::text)");
  deliver();
  for (int round = 0; round < 3; ++round)
    EXPECT_TRUE(heads.find(link, true).empty());
  EXPECT_EQ(floor(), 12'000);
  producer("commit");
  EXPECT_EQ(heads.find(link, true).at(0).delivery, 12'001);
  EXPECT_EQ(floor(), 12'000);
  db("delete from postrider.delivery");
  heads.find(link, true);
  EXPECT_EQ(floor(), 24'001);
  EXPECT_EQ(count("queue_floor"), "1");
}

TEST_F(QueueFloor, TheReaderLearnsWhichLongTransactionsHavePublished) {
  const auto begin = [](sql& session) {
    session("begin");
    return std::stoul(session.one("select pg_current_xact_id()::xid"));
  };
  sql unrelated{url};
  sql producer{url};
  begin(unrelated);
  const auto publisher = static_cast<std::uint32_t>(begin(producer));
  producer("savepoint s");
  producer("select postrider.publish('t', 'a', '{}'::text)");
  producer("release s");
  deliver();
  store::reader in{url};
  std::optional<publishers> known;
  ASSERT_TRUE(
      eventually([&] { return (known = in.peek().publishing).has_value(); }));
  EXPECT_EQ(known->allocated, 12'001);
  EXPECT_EQ(known->ids, std::vector{publisher});
}

TEST_F(QueueFloor, GoesWithTheSnapshotOrWhenIdsRepeat) {
  store::pg::connection link{url, options};
  store::queue_heads heads;
  deliver();
  heads.find(link, true);
  heads.find(link, false);
  EXPECT_EQ(floor(), 0);
  heads.find(link, true);
  ASSERT_EQ(floor(), 12'000);
  db("select setval('postrider.delivery_id', 11000)");
  publish(1);
  EXPECT_EQ(heads.find(link, true).at(0).delivery, 11'001);
  EXPECT_EQ(floor(), 11'000);
  db("select postrider.begin_history('restore', '', '', 1, now())");
  EXPECT_EQ(floor(), 0);
}

TEST_F(QueueFloor, LetsTheSchedulerSkipReleasedRows) {
  db(R"(insert into postrider.scheduled_delivery
        select nextval('postrider.delivery_id'), 1,
               now() - interval '1 h' + g * interval '1 ms', gen_random_uuid(), 7
        from generate_series(1, 12000) g)");
  db("delete from postrider.scheduled_delivery where id < 12000");
  sample();
  EXPECT_LT(pages(
                [&] {
                  store::scheduler due{url};
                  EXPECT_EQ(due.next_due(), std::chrono::milliseconds{0});
                  EXPECT_EQ(due.release(), 1);
                },
                "scheduled_delivery"),
            few_pages);
}

} // namespace
} // namespace postrider::testing
