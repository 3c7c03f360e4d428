#include "api/common/rfc3339.hpp"

#include "core/timestamp.hpp"

namespace postrider::api {

using namespace std::chrono;

std::string to_rfc3339(time_ms time) {
  auto day = floor<days>(time);
  year_month_day date{day};
  hh_mm_ss clock{time - day};
  std::string out = "0000-00-00T00:00:00.000Z";
  auto put = [&out](std::size_t at, std::size_t width, long long value) {
    for (auto i = at + width; i-- > at; value /= 10)
      out[i] = static_cast<char>('0' + value % 10);
  };
  put(0, 4, int{date.year()});
  put(5, 2, unsigned{date.month()});
  put(8, 2, unsigned{date.day()});
  put(11, 2, clock.hours().count());
  put(14, 2, clock.minutes().count());
  put(17, 2, clock.seconds().count());
  put(20, 3, clock.subseconds().count());
  return out;
}

std::optional<time_ms> parse_rfc3339(std::string_view text) {
  return parse_time(text);
}

} // namespace postrider::api
