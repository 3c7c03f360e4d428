#pragma once

#include <array>
#include <chrono>
#include <cstdint>
#include <map>
#include <mutex>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace postrider {

/// A resource that tenants share, and that has a share for each.
enum class shared_resource : std::uint8_t {
  ingest_connections,
  ingest_queue,
  filters,
  api_cpu,
  api_queries,
  api_changes,
  delivery_cpu,
  delivery_memory,
};

inline constexpr std::array<std::string_view, 8> shared_resource_names{
    "ingest_connections", "ingest_queue", "filters",      "api_cpu",
    "api_queries",        "api_changes",  "delivery_cpu", "delivery_memory"};

inline std::string_view to_string(shared_resource which) {
  return shared_resource_names[static_cast<std::size_t>(which)];
}

/// Records which tenants were slowed or refused because they were over their
/// share of a resource. Thread-safe. It takes a lock, so call it only when a
/// tenant is throttled.
class throttle_board {
public:
  using time_point = std::chrono::steady_clock::time_point;
  /// While there are this many entries, new ones are only counted in `total`.
  static constexpr std::size_t max_entries = 1000;
  /// An entry ends this long after its last `note`.
  static constexpr std::chrono::seconds lifetime{60};

  struct entry {
    std::string tenant;
    shared_resource resource{};
    time_point first;
    time_point last;
    std::uint64_t count = 0;
  };

  void note(const std::string& tenant, shared_resource resource,
            time_point now = std::chrono::steady_clock::now());
  /// Ordered by tenant and resource.
  std::vector<entry> current(time_point now);
  std::uint64_t total(shared_resource resource) const;

private:
  mutable std::mutex mutex_;
  std::map<std::pair<std::string, shared_resource>, entry> entries_;
  std::array<std::uint64_t, shared_resource_names.size()> totals_{};
};

} // namespace postrider
