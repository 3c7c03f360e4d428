#include "tests/faults/fault_bench.hpp"
#include "tests/support/eventually.hpp"
#include "tests/support/shell.hpp"

#include <gtest/gtest.h>

#include <atomic>

namespace postrider::testing {
namespace {

using namespace std::chrono_literals;

TEST(LeaseAbort, SparesARequestUntilRenewalsStopAndConsumesNoAttempt) {
  postgres_server server;
  std::atomic<int> requests{0};
  fault_bench bench{server, [&](const arrival&) {
                      return ++requests == 1
                                 ? script{{step::kind::pause, "", 120s}}
                                 : answer(204);
                    }};
  const auto connected = [&] {
    return !shell("ss -Htn state established dst 127.0.0.1:"
                  + std::to_string(bench.shop().raw().port()))
                .output.empty();
  };
  bench.start("", with_lease(4s));
  bench.endpoint(R"("timeout_seconds":60)");
  ASSERT_TRUE(bench.insist("slow"));
  ASSERT_TRUE(bench.shop().wait_for(1));
  EXPECT_FALSE(bench.shop().wait_for(2, 6s));
  EXPECT_TRUE(connected());

  server.freeze();
  EXPECT_TRUE(eventually([&] { return !connected(); }, 20s));
  bench.mark("database", "");
  server.thaw();

  ASSERT_TRUE(bench.drained(30s)) << bench.node().log();
  EXPECT_EQ(requests, 2);
  EXPECT_EQ(bench.here().sql("select count(*) from postrider.any_attempt"),
            "1");
  EXPECT_TRUE(holds(bench.judge())) << bench.said();
}

} // namespace
} // namespace postrider::testing
