#include "core/retry/retry.hpp"
#include "core/text_encoding.hpp"

#include <re2/re2.h>

#include <array>
#include <cstdint>

namespace postrider {

namespace {

using namespace std::chrono_literals;
using std::chrono::milliseconds;

/// Returns zero for an unknown unit.
milliseconds duration_unit(const std::string& name) {
  static const std::array<std::pair<RE2, milliseconds>, 6> units{{
      {"(?i)ms|msecs?|millis|milliseconds?", 1ms},
      {"(?i)s|secs?|seconds?", 1s},
      {"(?i)m|mins?|minutes?", 1min},
      {"(?i)h|hrs?|hours?", 1h},
      {"(?i)d|days?", 24h},
      {"(?i)w|weeks?", 7 * 24h},
  }};
  for (const auto& [spellings, length] : units)
    if (RE2::FullMatch(name, spellings))
      return length;
  return 0ms;
}

} // namespace

std::optional<milliseconds> parse_duration(std::string_view text) {
  return parse_duration(text, 30 * 24h);
}

std::optional<milliseconds> parse_duration(std::string_view text,
                                           milliseconds longest) {
  static const RE2 term{R"((\d+)(?:\.(\d{1,9}))? *([A-Za-z]+) *)"};
  constexpr std::int64_t billion = 1'000'000'000;
  text = trim_pasted(text);
  re2::StringPiece rest{text.data(), text.size()};
  milliseconds total{0};
  auto previous = milliseconds::max();
  std::int64_t count = 0;
  std::string fraction;
  std::string name;
  while (!rest.empty()) {
    if (!RE2::Consume(&rest, term, &count, &fraction, &name))
      return std::nullopt;
    const auto unit = duration_unit(name);
    const bool may_be_months = name == "M" && previous == milliseconds::max();
    if (unit == 0ms || unit >= previous || may_be_months
        || count > (longest - total) / unit)
      return std::nullopt;
    total += unit * count;
    fraction.resize(9, '0');
    const milliseconds scaled = unit * std::stoi(fraction);
    if (scaled % billion != 0ms || scaled / billion > longest - total)
      return std::nullopt;
    total += scaled / billion;
    previous = unit;
  }
  return total > 0ms ? std::optional{total} : std::nullopt;
}

} // namespace postrider
