#include "bench/load/process_usage.hpp"

#include <gtest/gtest.h>

#include <unistd.h>

#include <ctime>

namespace postrider::app {
namespace {

double own_cpu_seconds() {
  return static_cast<double>(std::clock()) / CLOCKS_PER_SEC;
}

TEST(ProcessUsage, CountsLessCpuTimeThanAClockTick) {
  // `clock()` rounds down to a microsecond.
  constexpr double rounding = 2e-6;
  for (int round = 0; round < 3; ++round) {
    const auto until = own_cpu_seconds() + 0.001;
    while (own_cpu_seconds() < until) {
    }
    const auto used = cpu_of(::getpid());
    EXPECT_GE(used, until - rounding);
    EXPECT_LE(used, own_cpu_seconds() + rounding);
  }
}

TEST(ProcessUsage, IsZeroWithoutAProcess) {
  EXPECT_EQ(cpu_of(0), 0);
  EXPECT_EQ(cpu_of(1 << 23), 0); // above the kernel's highest pid
}

} // namespace
} // namespace postrider::app
