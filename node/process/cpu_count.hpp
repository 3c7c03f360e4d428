#pragma once

#include <cstddef>
#include <filesystem>
#include <optional>

namespace postrider::app {

/// The lowest CPU quota of this process's cgroup (v1 or v2) and its ancestors,
/// rounded up to whole CPUs. `root` contains /proc and /sys.
std::optional<std::size_t> cgroup_cpu_quota(const std::filesystem::path& root);

/// How many CPUs the affinity mask and the cgroup quota allow; at least one.
std::size_t usable_cpus();

} // namespace postrider::app
