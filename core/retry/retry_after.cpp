#include "core/ascii.hpp"
#include "core/http/http_date.hpp"
#include "core/retry/outcome.hpp"

#include <re2/re2.h>

#include <algorithm>

namespace postrider {

namespace {

using std::chrono::seconds;
using std::chrono::sys_seconds;

// Larger counts mean the same to every caller, and stay far from overflow.
constexpr std::int64_t most_seconds = 10'000'000'000;

} // namespace

std::optional<seconds> parse_retry_after(std::string_view value,
                                         sys_seconds now) {
  static const RE2 delay{R"((\d+)(?:\.(\d+))?(?: ?s| seconds?)?)"};
  const auto text = trim(value);
  const auto time = parse_http_date(text, now);
  // A number this close to the present is a Unix time, not a delay of decades.
  const bool is_near =
      time && std::chrono::abs(*time - now) < std::chrono::years{1};
  std::string digits;
  std::string fraction;
  if (!is_near
      && RE2::FullMatch({text.data(), text.size()}, delay, &digits,
                        &fraction)) {
    std::int64_t count = 0;
    for (const char c : digits)
      count = std::min(count * 10 + (c - '0'), most_seconds);
    if (fraction.find_first_not_of('0') != std::string::npos)
      ++count;
    return seconds{count};
  }
  if (!time)
    return std::nullopt;
  return std::max(seconds{0}, *time - now);
}

} // namespace postrider
