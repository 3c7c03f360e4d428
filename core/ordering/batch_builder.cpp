#include "core/ordering/batch_builder.hpp"

#include <algorithm>
#include <utility>

namespace postrider {

bool batch_builder::add(const item& next) {
  const auto& row = next.row;
  if (events_ == 0) {
    attempts_ = row.attempts;
    max_attempts_ = row.max_attempts;
    part_ = next.part;
  } else if (is_full() || row.attempts != attempts_
             || row.max_attempts != max_attempts_ || next.part != part_) {
    return false;
  } else if (std::cmp_greater(bytes_ + next.bytes + 1, limits_.max_bytes)) {
    overflowed_ = true;
    return false;
  }
  ++events_;
  bytes_ += next.bytes + 1;
  oldest_ = std::min(oldest_, next.read_at);
  prefetch_mark_ = next.prefetch_mark;
  // A row with a due time has already waited in the database.
  urgent_ = urgent_ || row.attempts > 0 || next.part != 0
            || (row.due != 0 && !row.held)
            || row.remaining <= 2 * limits_.max_wait;
  return true;
}

bool batch_builder::is_full() const {
  return overflowed_ || std::cmp_greater_equal(events_, limits_.max_events)
         || std::cmp_greater_equal(bytes_, limits_.max_bytes);
}

std::optional<batch_builder::time_point> batch_builder::wait_until() const {
  if (urgent_ || is_full() || (prefetch_mark_ > 0 && events_ >= prefetch_mark_))
    return std::nullopt;
  return oldest_ + limits_.max_wait;
}

} // namespace postrider
