#include "core/ascii.hpp"
#include "core/http/http_date.hpp"
#include "core/retry/outcome.hpp"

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
  auto text = trim(value);
  if (text.empty())
    return std::nullopt;
  if (std::ranges::all_of(text, is_digit)) {
    std::int64_t count = 0;
    for (char c : text)
      count = std::min(count * 10 + (c - '0'), most_seconds);
    return seconds{count};
  }
  auto time = parse_http_date(text, now);
  if (!time)
    return std::nullopt;
  return std::max(seconds{0}, *time - now);
}

} // namespace postrider
