#pragma once

#include "core/limits/intake_limits.hpp"
#include "sources/webhook/settings.hpp"
#include "store/catalog/query.hpp"
#include "store/catalog/sources/webhook_sources.hpp"

#include <atomic>
#include <chrono>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <shared_mutex>
#include <string>
#include <string_view>
#include <vector>

namespace postrider::api {

/// This node's copy of all webhook sources. It reads their changes only when a
/// request needs that, with one query at a time for all waiting requests.
/// Thread-safe. Must be owned by a `shared_ptr`.
class webhook_directory
    : public std::enable_shared_from_this<webhook_directory> {
public:
  using clock = std::chrono::steady_clock;

  struct source {
    std::string id;
    std::string tenant;
    webhook::settings settings;
    /// Empty if this node cannot decrypt the secret or read the settings.
    std::vector<std::string> keys;
    std::vector<std::string> previous_keys;
    clock::time_point previous_until;
  };

  explicit webhook_directory(query_fn query) : query_{std::move(query)} {}

  /// Null if there is none.
  std::shared_ptr<const source> find(std::string_view id) const;

  /// Whether the copy has every change up to `time`, and those made through
  /// this node since.
  bool is_current(clock::time_point time) const;
  /// Calls `done` once `is_current(time)`, or with false if the query fails.
  void await(clock::time_point time, std::function<void(bool)> done);
  /// Starts reading the changes, unless that is in progress.
  void refresh();
  /// Call it after committing a change.
  void invalidate() { changed_at_ = clock::now(); }

  /// False during a rolling upgrade.
  bool allows_gzip() const { return allows_gzip_; }

  /// Counts a request against the source's rate.
  intake_limits::answer admit(const source& to, clock::time_point now) {
    return limits_.take(to.id, now);
  }

private:
  struct waiter {
    clock::time_point needs; ///< a read that began no earlier
    std::function<void(bool)> done;
  };

  void apply(const store::webhook_source_changes& changes,
             clock::time_point began);
  void finish_read(bool succeeded);

  query_fn query_;
  std::atomic<clock::time_point> read_at_{clock::time_point::min()};
  std::atomic<clock::time_point> changed_at_{clock::time_point::min()};
  std::atomic<bool> allows_gzip_{false};
  intake_limits limits_;

  mutable std::shared_mutex sources_mutex_;
  std::map<std::string, std::shared_ptr<const source>, std::less<>> sources_;

  std::mutex waiters_mutex_;
  std::vector<waiter> waiters_; ///< at most one for each open connection
  std::atomic<bool> reading_{false};
  // Used only by the read in progress.
  std::int64_t version_ = 0;
  std::uint64_t history_ = 0;
};

} // namespace postrider::api
