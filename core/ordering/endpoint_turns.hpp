#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <unordered_map>
#include <vector>

namespace postrider {

/// Orders the endpoints that wait to be read. Tenants take turns, and so do the
/// endpoints of each, so a tenant gains nothing from having thousands.
class endpoint_turns {
public:
  /// How much an endpoint has had so far, or nothing if it cannot be read now.
  using progress = std::function<std::optional<std::uint64_t>(std::int64_t)>;

  /// Moves the endpoint if it waits under another tenant.
  void add(std::int64_t endpoint, std::uint64_t tenant);
  void remove(std::int64_t endpoint);
  bool contains(std::int64_t endpoint) const {
    return tenant_of_.contains(endpoint);
  }

  /// About a thousand endpoints at most: the first of each tenant, then the
  /// second of each, and so on. Those with less progress come first.
  std::vector<std::int64_t> next(const progress& progress_of) const;
  /// The next turn starts after these.
  void served(const std::vector<std::int64_t>& endpoints);

private:
  struct lane {
    std::set<std::int64_t> endpoints;
    std::int64_t turn = 0; ///< served last
  };

  std::map<std::uint64_t, lane> lanes_;
  std::unordered_map<std::int64_t, std::uint64_t> tenant_of_;
  std::uint64_t turn_ = 0; ///< the tenant that was served last
};

} // namespace postrider
