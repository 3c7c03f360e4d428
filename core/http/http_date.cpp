#include "core/http/http_date.hpp"

#include "core/calendar.hpp"
#include "core/timestamp.hpp"

#include <re2/re2.h>

#include <string>

namespace postrider {

std::optional<std::chrono::sys_seconds>
parse_http_date(std::string_view text, std::chrono::sys_seconds now) {
  static const std::string weekday = "(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun)";
  static const std::string month =
      "(Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)";
  static const std::string time = R"( (\d\d):(\d\d):(\d\d) )";
  // Thu, 01 Jan 2026 00:02:00 GMT
  static const RE2 imf{weekday + R"(, (\d\d) )" + month + R"( (\d{4}))" + time
                       + "GMT"};
  // Thursday, 01-Jan-26 00:02:00 GMT
  static const RE2 rfc850{
      R"((?:Mon|Tues|Wednes|Thurs|Fri|Satur|Sun)day, (\d\d)-)" + month
      + R"(-(\d\d))" + time + "GMT"};
  // Thu Jan  1 00:02:00 2026
  static const RE2 asctime{weekday + " " + month + R"( ([ \d]\d))" + time
                           + R"((\d{4}))"};

  const re2::StringPiece whole{text.data(), text.size()};
  calendar_time at;
  std::string name;
  std::string day;
  const auto day_first = [&](const RE2& form) {
    return RE2::FullMatch(whole, form, &day, &name, &at.year, &at.hour,
                          &at.minute, &at.second);
  };
  if (day_first(rfc850)) {
    // RFC 9110, 5.6.7: what looks more than 50 years ahead lies in the past.
    const std::chrono::year_month_day today{
        std::chrono::floor<std::chrono::days>(now)};
    const int this_year = static_cast<int>(today.year());
    at.year += this_year - this_year % 100;
    if (at.year > this_year + 50)
      at.year -= 100;
  } else if (!day_first(imf)
             && !RE2::FullMatch(whole, asctime, &name, &day, &at.hour,
                                &at.minute, &at.second, &at.year)) {
    if (const auto other = parse_time(text))
      return std::chrono::ceil<std::chrono::seconds>(*other);
    return std::nullopt;
  }
  at.month = static_cast<unsigned>(month.find(name) / 4 + 1);
  at.day = static_cast<unsigned>(std::stoi(day));
  return at.to_time();
}

} // namespace postrider
