#include "store/queue/time_windows.hpp"

#include <utility>

namespace postrider::store {

time_windows::time_windows(std::function<day_set()> find,
                           std::optional<moment> since,
                           std::optional<moment> until)
    : find_{std::move(find)}, rest_{day_set::between(since, until)} {
  using std::chrono::days;
  begin_at(std::chrono::floor<days>(std::chrono::system_clock::now())
           - days{1});
  if (days_.empty())
    advance();
}

bool time_windows::advance() {
  if (find_ && !rest_.empty())
    rest_ = rest_ & std::exchange(find_, nullptr)();
  if (rest_.empty())
    return false;
  begin_at(rest_.start_of_newest(size_));
  size_ *= growth;
  return true;
}

void time_windows::begin_at(std::optional<moment> start) {
  start_ = start;
  days_ = rest_ & day_set::between(start, {});
  rest_ = start ? rest_ & day_set::between({}, start) : day_set::none();
}

} // namespace postrider::store
