#include "store/catalog/deliveries/deliveries.hpp"
#include "store/error.hpp"
#include "store/queue/reader.hpp"
#include "tests/citus/cluster.hpp"
#include "tests/e2e/platform.hpp"
#include "tests/support/eventually.hpp"

#include <fmt/core.h>
#include <gtest/gtest.h>
#include <pqxx/pqxx>

#include <array>
#include <future>

namespace postrider::testing {
namespace {

using namespace std::chrono_literals;

/// One endpoint, whose shard is on the worker behind `proxy`.
class CitusLateCommit : public ::testing::Test {
protected:
  static constexpr std::array<std::uint16_t, 1> partitions{7};

  CitusLateCommit() {
    cluster.sql("insert into postrider.tenant (id) values ('t');"
                "insert into postrider.endpoint (public_id, tenant, url, "
                "partition) values (gen_random_uuid(), 't', 'http://x/', 7);"
                "insert into postrider.subscription values ('t', '*', 1)");
  }
  ~CitusLateCommit() override { release(); }

  commit_delay& proxy_of(const std::string& partition) {
    const auto port = cluster.sql(fmt::format(
        "select nodeport from citus_shards where shardid = "
        "get_shard_id_for_distribution_column('postrider.delivery', {})",
        partition));
    return cluster.proxy(port == std::to_string(cluster.proxy(0).port()) ? 0
                                                                         : 1);
  }

  /// Returns the transaction's id once it has committed on every server but the
  /// one behind `proxy`.
  std::string publish_with_delay(commit_delay& proxy, const std::string& tenant,
                                 int count) {
    std::promise<std::string> id;
    auto known = id.get_future();
    proxy.hold_next();
    producer =
        std::async(std::launch::async, [&, id = std::move(id)]() mutable {
          pqxx::connection link{cluster.url()};
          pqxx::work work{link};
          work.exec_params("select postrider.publish($1::text, 'a', n::text) "
                           "from generate_series(1, $2::int) as n",
                           tenant, count);
          id.set_value(work.exec1("select pg_current_xact_id()")[0].c_str());
          work.commit();
        });
    EXPECT_TRUE(eventually([&] { return proxy.holding(); }));
    return known.get();
  }

  void release() {
    cluster.proxy(0).release();
    cluster.proxy(1).release();
    if (producer.valid())
      producer.wait();
  }

  citus_cluster cluster;
  std::future<void> producer;
};

// Shows that the hazard is real, and that the next test can detect it.
TEST_F(CitusLateCommit, WithoutTheWaitACommittedRowIsSkipped) {
  cluster.sql("create or replace function postrider.await_commits() "
              "returns void language plpgsql as 'begin end'");
  store::reader reader{cluster.url()};
  const auto id = std::stoull(publish_with_delay(proxy_of("7"), "t", 1));
  const auto got = reader.read(partitions, 0, 100, {}, 100);
  EXPECT_LT(id, got.seen.xmax);
  EXPECT_EQ(std::ranges::count(got.seen.running, id), 0);
  EXPECT_EQ(got.allocated, 1);
  EXPECT_TRUE(got.rows.empty());
}

TEST_F(CitusLateCommit, AReadWaitsForTheWorker) {
  store::reader reader{cluster.url()};
  publish_with_delay(proxy_of("7"), "t", 3);
  try {
    reader.read(partitions, 0, 100, {}, 100);
    ADD_FAILURE() << "the read passed the prepared transaction";
  } catch (const store::error& fault) {
    EXPECT_EQ(fault.what_kind(), store::error::kind::transient);
    EXPECT_NE(std::string{fault.what()}.find("prepared transaction citus_0_"),
              std::string::npos)
        << fault.what();
  }
  EXPECT_THROW(reader.start_of(partitions), store::error);
  EXPECT_THROW(reader.sweep(7, 0, 100), store::error);
  release();
  EXPECT_EQ(reader.read(partitions, 0, 100, {}, 100).rows.size(), 3U);
}

// The schedule is on the coordinator, so the row is briefly in no table.
TEST_F(CitusLateCommit, ADeliveryThatLeavesTheScheduleIsNotReportedMissing) {
  store::catalog db{cluster.url()};
  for (const bool cancelled : {false, true}) {
    cluster.sql("select postrider.publish('t', 'a', '1', "
                "deliver_at => now() + interval '1 h');"
                "update postrider.scheduled_delivery set due_at = now()");
    const auto id = store::list_deliveries(db, {}, {}).rows.at(0).name();
    auto& proxy = proxy_of("7");
    proxy.hold_next();
    producer = std::async(std::launch::async, [this, id, cancelled] {
      if (store::catalog other{cluster.url()}; cancelled)
        EXPECT_EQ(store::cancel_delivery(other, id),
                  store::withdrawal_answer::done);
      else
        cluster.sql("select postrider.release_scheduled(1)");
    });
    ASSERT_TRUE(eventually([&] { return proxy.holding(); }));
    EXPECT_THROW(store::find_delivery(db, id), store::error);
    EXPECT_THROW(store::cancel_delivery(db, id), store::error);
    EXPECT_THROW(store::retry_delivery(db, id), store::error);
    auto found = std::async(std::launch::async,
                            [&] { return store::find_delivery(db, id); });
    found.wait_for(200ms);
    release();
    const auto row = found.get();
    EXPECT_EQ(row ? std::optional{row->state} : std::nullopt,
              cancelled ? delivery_state::cancelled : delivery_state::queued);
  }
}

// A worker can begin a transaction, which then commits there first.
TEST_F(CitusLateCommit, ARowIsHiddenWhileTheCoordinatorHasItsWriterRunning) {
  store::reader reader{cluster.url()};
  pqxx::connection link{cluster.url()};
  pqxx::work running{link};
  const auto id = running.exec1("select pg_current_xact_id()")[0];
  cluster.sql(fmt::format("set postrider.writer = {}; "
                          "select postrider.publish('t', 'a', '1')",
                          id.c_str()));
  EXPECT_EQ(cluster.sql("select count(*) from postrider.delivery"), "1");
  EXPECT_TRUE(reader.read(partitions, 0, 100, {}, 100).rows.empty());
  running.commit();
  EXPECT_EQ(reader.read(partitions, 0, 100, {}, 100).rows.size(), 1U);
}

TEST_F(CitusLateCommit, ARowRestoredFromAnotherClusterIsRead) {
  cluster.sql("select postrider.publish('t', 'a', '1');"
              "update postrider.delivery set writer = '4000000000'");
  EXPECT_EQ(
      store::reader{cluster.url()}.read(partitions, 0, 9, {}, 9).rows.size(),
      1U);
}

// Each worker's commit is delayed in turn: one holds the deliveries, and both
// hold some of the events.
TEST_F(CitusLateCommit, ANodeDeliversEverythingOnceAndInOrder) {
  receiver shop{[](const arrival&) { return answer(204); }};
  platform here{cluster.url()};
  here.start();
  here.tenant();
  here.endpoint(shop.url("/"));
  std::vector<std::string> expected;
  for (const std::size_t worker : {0U, 1U}) {
    publish_with_delay(cluster.proxy(worker), "acme", 20);
    cluster.sql("select postrider.publish('acme', 'a', '21')");
    ASSERT_TRUE(eventually([&] {
      const auto log = here.nodes().front()->log();
      return sightings(shop).size() > expected.size()
             || log.find(fmt::format("{}: prepared transaction",
                                     cluster.proxy(worker).port()))
                    != std::string::npos;
    }));
    EXPECT_EQ(sightings(shop).size(), expected.size());
    release();
    for (int n = 1; n <= 21; ++n)
      expected.push_back(std::to_string(n));
    ASSERT_TRUE(here.settled());
  }
  std::vector<std::string> bodies;
  for (const auto& one : sightings(shop))
    bodies.push_back(one.body);
  EXPECT_EQ(bodies, expected);
}

} // namespace
} // namespace postrider::testing
