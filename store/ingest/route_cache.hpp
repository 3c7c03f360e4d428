#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace postrider::store {

/// The endpoints that receive each tenant's event types, as of one endpoint
/// version. It may be out of date: the statement that uses routes also checks
/// that their tenants have no later version. It serves one database history.
/// Thread-safe.
class route_cache {
public:
  using time_point = std::chrono::steady_clock::time_point;

  /// Beyond this, everything is forgotten.
  static constexpr std::size_t max_bytes = 32 << 20;
  /// A tenant that has this much gets no further entries.
  static constexpr std::size_t max_tenant_bytes = 256 << 10;
  /// Retention purges deleted endpoints, and their versions with them, after a
  /// month. So the cache is not trusted once it was not compared for this long.
  static constexpr std::chrono::hours max_silence{1};

  struct key {
    std::string_view tenant;
    std::string_view type;
    std::string_view original_type;
    auto operator<=>(const key&) const = default;
  };
  struct route {
    std::int64_t endpoint = 0;
    std::chrono::microseconds max_age{};
    std::int16_t partition = 0;
    bool is_held = false;
    std::string key_source; ///< as in `postrider.batch_route`
  };
  /// Null if the database has to route every such event.
  using routes = std::shared_ptr<const std::vector<route>>;

  struct found {
    std::int64_t version = 0;
    std::vector<routes> by_key;
    std::vector<std::size_t> missing; ///< the keys that `add` would accept
  };
  found find(std::span<const key> keys) const;
  /// `version` is what `find` returned before the routes were read.
  void add(std::int64_t version, const key& of, routes found);
  void forget(std::string_view tenant);

  /// A statement has seen this as the highest endpoint version.
  void note_version(std::int64_t version, time_point now);
  /// If `update` is due: the version whose successors it needs.
  std::optional<std::int64_t> outdated_since(time_point now);
  /// Advances to `version`. Without `changed_tenants`, all may have changed.
  void update(std::int64_t version,
              const std::optional<std::vector<std::string>>& changed_tenants,
              time_point now);

  std::size_t bytes() const;

private:
  struct tenant_routes {
    std::map<std::string, routes, std::less<>> by_names;
    std::size_t bytes = 0;
  };

  void erase(const std::string& tenant);
  void clear();

  mutable std::mutex mutex_;
  std::unordered_map<std::string, tenant_routes> tenants_;
  std::size_t bytes_ = 0;
  std::int64_t version_ = -1;
  std::int64_t latest_version_ = 0;
  time_point compared_at_;
};

} // namespace postrider::store
