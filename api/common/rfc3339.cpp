#include "api/common/rfc3339.hpp"

#include "core/calendar.hpp"

#include <re2/re2.h>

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
  static const RE2 form{R"((\d{4})-(\d\d)-(\d\d)[Tt ](\d\d):(\d\d):(\d\d))"
                        R"((?:\.(\d{1,12}))?)"
                        R"((?:[Zz]|([+-](?:[01]\d|2[0-3]):[0-5]\d)))"};
  calendar_time at;
  std::string fraction;
  std::string offset;
  if (!RE2::FullMatch(text, form, &at.year, &at.month, &at.day, &at.hour,
                      &at.minute, &at.second, &fraction, &offset))
    return {};
  const auto local = at.to_time();
  if (!local)
    return {};
  fraction.resize(3, '0');
  auto time = *local + milliseconds{std::stoi(fraction)};
  if (!offset.empty())
    time -= hours{std::stoi(offset)}
            + minutes{std::stoi(offset.front() + offset.substr(4))};
  if (time < time_ms{})
    return {};
  return time;
}

} // namespace postrider::api
