#include "config/advice.hpp"

#include "config/size.hpp"
#include "core/ascii.hpp"
#include "core/http/address.hpp"
#include "core/text/text_decoder.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <optional>
#include <span>

namespace postrider::config {

namespace {

/// A unit as people write it; any prefix matches, and the first match counts.
struct unit_name {
  std::string_view name;
  double factor; ///< milliseconds or bytes
};

constexpr double day_ms = 86'400'000;
constexpr auto duration_names = std::to_array<unit_name>({
    {"seconds", 1e3},
    {"secs", 1e3},
    {"minutes", 60e3},
    {"mins", 60e3},
    {"msecs", 1},
    {"milliseconds", 1},
    {"hours", 3600e3},
    {"hrs", 3600e3},
    {"days", day_ms},
    {"weeks", 7 * day_ms},
    {"months", 30 * day_ms},
    {"years", 365 * day_ms},
});
constexpr auto size_names = std::to_array<unit_name>({
    {"bytes", 1},
    {"kib", 0x1p10},
    {"kb", 0x1p10},
    {"kilobytes", 0x1p10},
    {"mib", 0x1p20},
    {"mb", 0x1p20},
    {"megabytes", 0x1p20},
    {"gib", 0x1p30},
    {"gb", 0x1p30},
    {"gigabytes", 0x1p30},
    {"tib", 0x1p40},
    {"tb", 0x1p40},
});

/// The text of a number or of a text.
std::string text_of(const value& given) {
  if (const auto* number = std::get_if<std::int64_t>(&given))
    return *number > 0 ? fmt::format("{}", *number) : "";
  const auto* text = std::get_if<std::string>(&given);
  return text ? *text : "";
}

bool is_whole_number(std::string_view text) {
  return !text.empty() && std::all_of(text.begin(), text.end(), is_digit);
}

/// The amount that a text such as "1.5 hours" probably means.
std::optional<std::int64_t> guess_amount(std::string_view text,
                                         std::span<const unit_name> units) {
  double number = 0;
  const auto* end = text.data() + text.size();
  const auto [rest, error] = std::from_chars(text.data(), end, number);
  const auto word = fold_case(trim({rest, end}));
  for (const auto& [name, factor] : units)
    if (error == std::errc{} && name.starts_with(word) && number * factor >= 1
        && number * factor < 1e18)
      return std::llround(number * factor);
  return std::nullopt;
}

} // namespace

std::string advise_duration(const value& given, std::chrono::milliseconds low,
                            std::chrono::milliseconds high) {
  const auto text = text_of(given);
  const auto guess = [&](const std::string& from) {
    const auto ms = guess_amount(from, duration_names);
    return ms && *ms >= low.count() && *ms <= high.count() ? ms : std::nullopt;
  };
  const auto quoted = [](std::int64_t ms) {
    return '"' + render_duration(std::chrono::milliseconds{ms}) + '"';
  };
  auto amount = guess(text);
  if (!amount && is_whole_number(text))
    amount = guess(text + "ms");
  if (!amount)
    return quoted(low.count()) + " to " + quoted(high.count());
  if (text.ends_with('M'))
    if (const auto months = guess(text + "onths"))
      return fmt::format("{} for minutes or {} for months", quoted(*amount),
                         quoted(*months));
  return quoted(*amount);
}

std::string advise_size(const value& given) {
  const auto text = text_of(given);
  if (is_whole_number(text))
    return fmt::format("\"{}B\"", text);
  const auto bytes = guess_amount(text, size_names);
  return bytes ? '"' + render_size(static_cast<std::size_t>(*bytes)) + '"'
               : R"("256KiB", "64MiB")";
}

std::string advise_listen(const value& given) {
  const auto text = text_of(given);
  const auto colon = text.rfind(':');
  const auto host = colon == std::string::npos ? "" : text.substr(0, colon);
  const auto port = colon == std::string::npos ? text : text.substr(colon + 1);
  if (is_whole_number(port) && port.size() <= 5) {
    if (host == "localhost" || (host.empty() && colon == std::string::npos))
      return fmt::format("\"127.0.0.1:{}\"", port);
    if (host.empty() || host == "*")
      return fmt::format("\"0.0.0.0:{}\"", port);
    if (parse_ip(host) && host.find(':') != std::string::npos)
      return fmt::format("\"[{}]:{}\"", host, port);
  }
  if (parse_ip(text))
    return text.find(':') == std::string::npos
               ? fmt::format("\"{}:8080\"", text)
               : fmt::format("\"[{}]:8080\"", text);
  return "\"127.0.0.1:8080\", \"[::]:8080\"";
}

} // namespace postrider::config
