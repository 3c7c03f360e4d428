#include "core/timestamp.hpp"

#include "core/ascii.hpp"
#include "core/calendar.hpp"
#include "core/text_encoding.hpp"

#include <re2/re2.h>

#include <algorithm>
#include <cstdint>
#include <string>
#include <variant>

namespace postrider {

namespace {

using instant = std::chrono::sys_time<std::chrono::milliseconds>;

constexpr std::string_view not_a_timestamp =
    "must be a timestamp such as 2026-11-29T20:11:04Z, or a date such as "
    "2026-11-29";

int digits_or_zero(const std::string& digits) {
  return digits.empty() ? 0 : std::stoi(digits);
}

std::chrono::milliseconds second_fraction(std::string digits) {
  digits.resize(3, '0');
  return std::chrono::milliseconds{std::stoi(digits)};
}

bool consume_date(re2::StringPiece& rest, calendar_time& at) {
  static const std::string weekday = "(?:(?:mon|tue|wed|thu|fri|sat|sun),? )?";
  static const std::string months =
      "(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)";
  static const RE2 iso{R"((\d{4})-(\d\d)-(\d\d))"};
  static const RE2 day_first{weekday + R"((\d\d?) )" + months + R"( (\d{4}))"};
  static const RE2 month_first{weekday + months + R"( (\d\d?),? (\d{4}))"};
  if (RE2::Consume(&rest, iso, &at.year, &at.month, &at.day))
    return true;
  std::string month;
  if (!RE2::Consume(&rest, day_first, &at.day, &month, &at.year)
      && !RE2::Consume(&rest, month_first, &month, &at.day, &at.year))
    return false;
  at.month = static_cast<unsigned>(months.find(month) / 4 + 1);
  return true;
}

/// JavaScript, Java and Go add a zone name, which the offset makes redundant.
std::optional<std::chrono::minutes> parse_utc_offset(re2::StringPiece text) {
  if (text == "z" || text == "utc" || text == "gmt" || text == "z[utc]")
    return std::chrono::minutes{0};
  static const RE2 form{R"((?:gmt)?([+-])([01]\d|2[0-3])(?::?([0-5]\d))?)"
                        R"((?: \([^()]+\)|\[[\w/+-]+\]| [a-z]{3,5})?)"};
  char sign = '+';
  int hours = 0;
  std::string minutes;
  if (!RE2::FullMatch(text, form, &sign, &hours, &minutes))
    return std::nullopt;
  const std::chrono::minutes offset{hours * 60 + digits_or_zero(minutes)};
  return sign == '-' ? -offset : offset;
}

std::variant<instant, std::string_view>
read_unix_time(const std::string& text) {
  static const RE2 form{R"(([1-9]\d{9})(?:(\d{3})|\.(\d+))?)"};
  std::int64_t seconds = 0;
  std::string millis;
  std::string fraction;
  if (!RE2::FullMatch(text, form, &seconds, &millis, &fraction))
    return not_a_timestamp;
  return instant{std::chrono::seconds{seconds}}
         + second_fraction(millis + fraction);
}

std::variant<instant, std::string_view> read_timestamp(std::string_view given) {
  static const RE2 time_of_day{
      R"([t ](\d\d):(\d\d)(?::(\d\d)(?:[.,](\d+))?)? ?)"};
  std::string text{trim_pasted(given)};
  std::ranges::transform(text, text.begin(), ascii_lower);
  re2::StringPiece rest{text};
  calendar_time at;
  if (!consume_date(rest, at))
    return read_unix_time(text);
  std::chrono::milliseconds adjustment{0};
  if (!rest.empty()) {
    std::string seconds;
    std::string fraction;
    if (!RE2::Consume(&rest, time_of_day, &at.hour, &at.minute, &seconds,
                      &fraction))
      return not_a_timestamp;
    const auto offset = parse_utc_offset(rest);
    if (!offset)
      return "needs a UTC offset after the time: Z for UTC, or one like +02:00";
    at.second = digits_or_zero(seconds);
    adjustment = second_fraction(fraction) - *offset;
  }
  const auto local = at.to_time();
  if (!local)
    return "has a day or time that does not exist";
  const instant time = *local + adjustment;
  if (time < instant{}
      || time >= std::chrono::sys_days{std::chrono::year{10'000} / 1 / 1})
    return "must be between the years 1970 and 9999";
  return time;
}

} // namespace

std::optional<instant> parse_time(std::string_view text) {
  const auto result = read_timestamp(text);
  const auto* time = std::get_if<instant>(&result);
  return time ? std::optional{*time} : std::nullopt;
}

std::string_view timestamp_error(std::string_view text) {
  const auto result = read_timestamp(text);
  const auto* error = std::get_if<std::string_view>(&result);
  return error ? *error : std::string_view{};
}

std::string format_time(instant time) {
  using namespace std::chrono;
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

} // namespace postrider
