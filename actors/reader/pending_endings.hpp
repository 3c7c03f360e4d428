#pragma once

#include "actors/messages.hpp"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <optional>
#include <set>
#include <utility>
#include <vector>

namespace postrider::actors {

/// Paces the search for deliveries that will never be sent, and keeps one
/// search's result until the reader ends them. The search runs on another
/// connection, beside the reader's queries.
class pending_endings {
public:
  /// An endpoint has changed, or deliveries have ended and more may follow.
  void search_soon() { hurry_ = true; }

  /// A delivery was read. It may have been committed after the last search.
  void note_read(const endpoint& to) {
    if (to.deleted || to.health.of.state == health_state::disabled)
      stopped_.insert(to.id);
  }

  /// Nothing if no search is due. Otherwise `finish_search` must follow.
  std::optional<store::ending_search>
  begin_search(const std::vector<std::uint16_t>& partitions,
               std::int64_t endpoints_version, time_point now) {
    if (searching_ || !found_.empty() || (!hurry_ && now < due_at_))
      return std::nullopt;
    searching_ = true;
    hurry_ = false;
    const auto stopped = std::exchange(stopped_, {});
    return store::ending_search{
        partitions, endpoints_version, {stopped.begin(), stopped.end()}};
  }

  void finish_search(const store::found_endings& result, time_point now) {
    using namespace std::chrono_literals;
    searching_ = false;
    found_ = result.rows;
    found_some_ = !found_.empty();
    hurry_ = hurry_ || result.more;
    // Some may be in the prefetch buffer, which they are about to leave.
    due_at_ = now + (found_.empty() ? 500ms : 100ms);
  }

  /// Nothing has expired, and no endpoint has changed.
  void postpone(time_point until) { due_at_ = std::max(due_at_, until); }
  bool found_some() const { return found_some_; }

  std::vector<store::ending> take() { return std::exchange(found_, {}); }
  time_point due_at() const { return due_at_; }

private:
  std::vector<store::ending> found_;
  std::set<std::int64_t> stopped_;
  time_point due_at_;
  bool searching_ = false;
  bool hurry_ = false;
  bool found_some_ = false; ///< in the last search
};

} // namespace postrider::actors
