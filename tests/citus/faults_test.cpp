#include "tests/citus/cluster.hpp"
#include "tests/faults/fault_bench.hpp"
#include "tests/faults/producers.hpp"
#include "tests/faults/run_seed.hpp"
#include "tests/support/eventually.hpp"

#include <fmt/core.h>
#include <gtest/gtest.h>

#include <functional>

namespace postrider::testing {
namespace {

using namespace std::chrono_literals;

/// Two nodes deliver to six ordered endpoints while eight producers publish.
class CitusFaults : public ::testing::Test {
protected:
  /// Runs `fault` under load, `rounds` times, and then the ledger checks.
  void survive(int rounds, const std::function<void(int)>& fault) {
    bench.start();
    bench.start();
    for (int i = 0; i < 6; ++i)
      bench.endpoint(i % 3 == 0 ? R"("ordering":"strict")" : "");
    {
      producers load{bench, 8};
      for (int round = 0; round < rounds; ++round) {
        await_traffic();
        fault(round);
      }
      await_traffic();
    }
    EXPECT_TRUE(bench.drained()) << bench.node().log();
    const auto verdicts = bench.judge();
    EXPECT_TRUE(holds(verdicts)) << bench.said();
    EXPECT_EQ(std::to_string(bench.shop().count()),
              cluster.sql("select count(*) * 6 from postrider.event "
                          "where tenant = 'acme'"))
        << "no node crashed, so no request may be repeated";
    fmt::print("{}", bench.said());
  }

  void await_traffic() {
    EXPECT_TRUE(bench.shop().wait_for(bench.shop().count() + 600))
        << bench.node().log();
  }

  /// Crashes a server while it has a prepared transaction.
  void crash(postgres_server& server) {
    EXPECT_EQ(first_value(server.url("postgres"), R"(
      set statement_timeout = '60s';
      do $$ begin
        while not exists (select from pg_prepared_xact()) loop end loop;
      end $$)"),
              "");
    server.stop_immediate();
    server.start();
    bench.mark("database", "", 15s);
  }

  citus_cluster cluster;
  fault_bench bench{cluster.url(), [](const arrival&) { return answer(204); }};
};

TEST_F(CitusFaults, AWorkerIsKilled) {
  survive(long_run() ? 20 : 4, [&](int round) {
    crash(cluster.worker(static_cast<std::size_t>(round % 2)));
  });
}

TEST_F(CitusFaults, TheCoordinatorIsKilled) {
  survive(long_run() ? 20 : 4, [&](int) { crash(cluster.coordinator()); });
}

TEST_F(CitusFaults, AWorkerIsAddedAndShardsAreRebalanced) {
  survive(1, [&](int) {
    cluster.add_worker();
    cluster.sql("select rebalance_table_shards("
                "rebalance_strategy => 'by_shard_count')");
  });
  EXPECT_EQ(cluster.sql(fmt::format(
                "select count(*) from citus_shards where nodeport = {} and "
                "table_name::text ~ '[.](delivery|event|event_key)$'",
                cluster.proxy(2).port())),
            "6");
}

} // namespace
} // namespace postrider::testing
