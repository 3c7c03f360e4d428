#pragma once

#include "api/common/call.hpp"

#include <mutex>
#include <unordered_map>

namespace postrider::api::svix {

/// The tenants of recently used Svix application ids, so that publishing by
/// such an id needs no query of its own. Thread-safe.
class app_directory {
public:
  /// How long another node's deletion can go unnoticed.
  static constexpr std::chrono::seconds max_age{4};
  static constexpr std::size_t max_entries = 50'000;

  std::optional<std::string> find(const std::string& id);
  void remember(const std::string& id, const std::string& tenant);
  void clear();

private:
  struct entry {
    std::string tenant;
    std::chrono::steady_clock::time_point expires;
  };

  std::mutex mutex_;
  std::unordered_map<std::string, entry> entries_;
};

/// If `{app}` is an imported id or a changed uid, replaces it with the tenant's
/// id and returns true. That happens at most once per request.
bool follow_app_alias(call& request, store::catalog& db);

/// Does that where a route needs it in advance, and calls `then`.
void resolve_app(call_ptr request, void (*then)(call_ptr));

} // namespace postrider::api::svix
