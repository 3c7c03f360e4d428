#include "node/process/cpu_count.hpp"

#include "node/engine_settings.hpp"
#include "node/server_settings.hpp"
#include "tests/config/scratch.hpp"

#include <sched.h>

#include <thread>

namespace postrider {
namespace {

class CpuCount : public testing::scratch {
protected:
  std::optional<std::size_t> quota() const {
    return app::cgroup_cpu_quota(folder());
  }
};

TEST_F(CpuCount, TakesTheLowestV2QuotaRoundedUp) {
  EXPECT_EQ(quota(), std::nullopt);
  write("proc/self/cgroup", "0::/a.slice/b:c.service\n");
  write("sys/fs/cgroup/a.slice/b:c.service/cpu.max", "max 100000\n");
  EXPECT_EQ(quota(), std::nullopt);
  write("sys/fs/cgroup/a.slice/b:c.service/cpu.max", "400000 100000\n");
  EXPECT_EQ(quota(), 4U);
  write("sys/fs/cgroup/a.slice/cpu.max", "125000 50000\n");
  EXPECT_EQ(quota(), 3U);
  write("sys/fs/cgroup/cpu.max", "1000 100000\n");
  EXPECT_EQ(quota(), 1U);
}

TEST_F(CpuCount, FindsAV1QuotaMountedAtTheTopOfAContainer) {
  write("proc/self/cgroup", "3:cpuset:/other\n2:cpu,cpuacct:/docker/1f\n");
  write("sys/fs/cgroup/cpu/cpu.cfs_period_us", "100000\n");
  for (const auto* none : {"-1\n", "", "junk"}) {
    write("sys/fs/cgroup/cpu/cpu.cfs_quota_us", none);
    EXPECT_EQ(quota(), std::nullopt) << none;
  }
  write("sys/fs/cgroup/cpu/cpu.cfs_quota_us", "200000\n");
  EXPECT_EQ(quota(), 2U);
}

TEST_F(CpuCount, SizesEveryThreadPoolByTheAffinityMask) {
  std::thread{[] {
    cpu_set_t one{};
    CPU_SET(static_cast<std::size_t>(sched_getcpu()), &one);
    ASSERT_EQ(sched_setaffinity(0, sizeof one, &one), 0);
    const auto engine = app::engine_options({}, {});
    EXPECT_EQ(engine.loops, 1U);
    EXPECT_EQ(engine.actor_threads, 1U);
    EXPECT_EQ(app::api_listener({}).threads, 1U);
  }}.join();
}

} // namespace
} // namespace postrider
