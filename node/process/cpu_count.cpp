#include "node/process/cpu_count.hpp"

#include <sched.h>

#include <algorithm>
#include <cstdint>
#include <fstream>
#include <string>
#include <thread>
#include <vector>

namespace postrider::app {

namespace {

/// Without a quota, v2 has "max" and v1 has -1.
std::optional<std::size_t> cpu_quota_in(const std::filesystem::path& group) {
  std::int64_t quota = 0;
  std::int64_t period = 0;
  if (!(std::ifstream{group / "cpu.max"} >> quota >> period)) {
    std::ifstream{group / "cpu.cfs_quota_us"} >> quota;
    std::ifstream{group / "cpu.cfs_period_us"} >> period;
  }
  if (quota <= 0 || period <= 0)
    return std::nullopt;
  return static_cast<std::size_t>((quota - 1) / period + 1);
}

/// The folders of this process's CPU cgroup and its ancestors. A container may
/// have its own group mounted at the top, and then only that folder exists.
std::vector<std::filesystem::path>
cpu_cgroups(const std::filesystem::path& root) {
  std::vector<std::filesystem::path> folders;
  std::ifstream memberships{root / "proc/self/cgroup"};
  for (std::string id, controllers, group;
       std::getline(memberships, id, ':')
       && std::getline(memberships, controllers, ':')
       && std::getline(memberships, group);) {
    auto folder = root / "sys/fs/cgroup";
    if ((',' + controllers + ',').find(",cpu,") != std::string::npos)
      folder /= "cpu";
    else if (!controllers.empty())
      continue;
    folders.push_back(folder);
    for (const auto& part : std::filesystem::path{group}.relative_path())
      folders.push_back(folder /= part);
  }
  return folders;
}

} // namespace

std::optional<std::size_t> cgroup_cpu_quota(const std::filesystem::path& root) {
  std::optional<std::size_t> lowest;
  for (const auto& folder : cpu_cgroups(root))
    if (const auto quota = cpu_quota_in(folder))
      lowest = std::min(*quota, lowest.value_or(*quota));
  return lowest;
}

std::size_t usable_cpus() {
  std::size_t cpus = std::max(1U, std::thread::hardware_concurrency());
  if (cpu_set_t mask; sched_getaffinity(0, sizeof mask, &mask) == 0)
    cpus = static_cast<std::size_t>(CPU_COUNT(&mask));
  return std::min(cpus, cgroup_cpu_quota("/").value_or(cpus));
}

} // namespace postrider::app
