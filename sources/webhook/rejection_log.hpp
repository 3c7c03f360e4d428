#pragma once

#include "sources/webhook/rejection.hpp"
#include "store/catalog/query.hpp"
#include "store/catalog/sources/webhook_rejections.hpp"

#include <chrono>
#include <cstddef>
#include <map>
#include <memory>
#include <mutex>
#include <set>
#include <string>
#include <utility>

namespace postrider::webhook {

/// Collects rejections and writes them at most once a second, as one row for
/// each source and reason, and notes which sources have accepted a request
/// since. A failed write loses both. Thread-safe. Must be owned by a
/// `shared_ptr`.
class rejection_log : public std::enable_shared_from_this<rejection_log> {
public:
  /// Rows per write; rejections that would need more are dropped.
  static constexpr std::size_t max_pending = 200;
  /// The same for sources that accepted a request.
  static constexpr std::size_t max_accepted = 10'000;

  explicit rejection_log(query_fn query) : query_{std::move(query)} {}

  void add(const std::string& source, const std::string& tenant, rejection why,
           std::string address, std::string request_id);
  void add_accepted(const std::string& source);

  /// Starts a write if one is due. Call it several times a second.
  void flush_if_due();
  /// Afterwards every earlier rejection can be read: it waits for a write in
  /// flight. Only those of a source that is being changed are left for the next
  /// write. Throws `store::error`.
  void flush(store::catalog& db);

private:
  query_fn query_;
  std::mutex write_mutex_; ///< taken before `mutex_`
  std::mutex mutex_;
  std::map<std::pair<std::string, rejection>, store::webhook_rejection>
      pending_;
  std::set<std::string> accepted_;
  /// The maximum while a write is in flight.
  std::chrono::steady_clock::time_point due_at_;
};

} // namespace postrider::webhook
