#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <mutex>
#include <string>
#include <unordered_map>

namespace postrider {

/// Estimates the work that publishing one event takes, for each tenant. The
/// unit is one delivery, or about 16 µs of filtering. An estimate is only a
/// hint: the database refuses a commit that needs more than it was allowed.
/// Thread-safe.
class ingest_costs {
public:
  /// The estimate for a tenant that is not known to be expensive.
  static constexpr std::int64_t ordinary = 1;
  /// The work of a commit that does not delay others noticeably.
  static constexpr std::int64_t short_commit = 2'000;
  /// Beyond this many expensive tenants, all are forgotten.
  static constexpr std::size_t max_tenants = 50'000;

  std::int64_t of(const std::string& tenant) const;
  /// Whether every tenant's estimate is `ordinary`.
  bool all_ordinary() const { return !any_; }

  /// An event of the tenant needs at least this much.
  void raise(const std::string& tenant, std::int64_t work);
  /// A commit had this many deliveries for each of the tenant's events. Since
  /// that leaves out filtering, the estimate falls only gradually.
  void observe(const std::string& tenant, std::int64_t deliveries);

private:
  void set(const std::string& tenant, std::int64_t work);
  std::int64_t find(const std::string& tenant) const;

  mutable std::mutex mutex_;
  std::unordered_map<std::string, std::int64_t> work_;
  std::atomic<bool> any_{false};
};

} // namespace postrider
