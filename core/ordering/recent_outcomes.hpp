#pragma once

#include "core/model.hpp"

#include <chrono>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <tuple>

namespace postrider {

/// The outcomes in strict streams that `delivery::after` may not reflect yet,
/// because it was read before they were recorded. Holds about as many entries
/// as the prefetch buffer has rows.
class recent_outcomes {
public:
  using time_point = std::chrono::steady_clock::time_point;

  /// A delivery has ended, or has left memory and is still open. `write` is the
  /// number of the write that records this.
  void note(std::int64_t scope, const delivery& row, bool ended,
            std::uint64_t write);
  /// The delivery was read again.
  void forget(std::int64_t scope, const delivery& row);
  /// Takes note that writes up to `written` are complete, and drops what a read
  /// that began at `read_at` has seen. Later reads must not have begun earlier.
  void expire(std::uint64_t written, time_point now, time_point read_at);

  /// An earlier delivery of its stream is open, though `after` may not say so.
  bool has_open_before(std::int64_t scope, const delivery& row) const;
  /// The delivery that `after` names has ended.
  bool predecessor_ended(std::int64_t scope, const delivery& row) const;
  bool empty() const { return writes_.empty(); }

private:
  /// Scope, stream, and the position if it is open or the id if it has ended.
  using key = std::tuple<std::int64_t, std::int64_t, std::int64_t>;
  struct pending {
    key of;
    std::uint64_t write = 0;
    std::optional<time_point> written_by;
  };

  std::map<key, std::uint64_t> open_; ///< to the number of the write
  std::map<key, std::uint64_t> ended_;
  std::deque<pending> writes_;
  std::size_t written_ = 0; ///< of `writes_`
};

} // namespace postrider
