#include "ingest/schema/sample_scalars.hpp"

#include "core/schema/pattern_tree.hpp"
#include "core/utf8.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <cmath>
#include <functional>
#include <limits>

namespace postrider::api {

namespace {

constexpr std::size_t max_sample_characters = 2'048;
constexpr std::size_t max_pattern_sample_steps = 20'000;
constexpr std::size_t max_sample_number_bytes = 400; ///< any `double` fits

/// Each `#` stands for a digit that depends on the variant.
constexpr std::pair<std::string_view, std::string_view> format_samples[] = {
    {"date", "2026-01-1#"},
    {"date-time", "2026-01-1#T09:30:00Z"},
    {"duration", "PT1#M"},
    {"email", "user#@example.com"},
    {"hostname", "host#.example.com"},
    {"ipv4", "192.0.2.#"},
    {"ipv6", "2001:db8::#"},
    {"json-pointer", "/items/#"},
    {"time", "09:3#:00Z"},
    {"uri", "https://example.com/#"},
    {"uri-reference", "https://example.com/#"},
    {"url", "https://example.com/#"},
    {"uuid", "3f2b8c1e-7a4d-4e6f-9b0a-5c8d2e1f4a7#"}};

template <class Order>
std::optional<double> extreme_keyword(const applied_schemas& schemas,
                                      std::string_view keyword, Order before) {
  std::optional<double> out;
  for (const auto* part : schemas.parts) {
    const auto* value = part->find(keyword);
    double number = 0;
    if (value && value->what == json_node::type::number
        && value->text.size() <= max_sample_number_bytes
        && std::from_chars(value->text.begin(), value->text.end(), number).ec
               == std::errc{})
      out = std::min(out.value_or(number), number, before);
  }
  return out;
}

/// Prefers letters and digits. `skip` selects a later one.
char32_t sample_character(const code_point_set& set, std::size_t skip) {
  constexpr std::u32string_view preferred =
      U"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ1234567890_-. ";
  std::u32string allowed;
  for (const auto point : preferred)
    if ((std::ranges::upper_bound(set, point) - set.begin()) % 2 == 1)
      allowed += point;
  if (!allowed.empty())
    return allowed[skip % allowed.size()];
  const auto lowest = set.empty() ? U'a' : std::max(set.front(), U'\1');
  return lowest >= 0xd800 && lowest < 0xe000 ? U'\ue000' : lowest;
}

/// Writes text that a pattern matches, unless its lookarounds forbid it.
struct pattern_sampler {
  std::size_t variant = 0;
  std::size_t extra_repeats = 0;
  std::size_t steps = 0;
  std::string text = {};

  bool is_spent() const { return steps > max_pattern_sample_steps; }

  void write(const pattern_node& node) {
    using kind = pattern_node::kind;
    ++steps;
    if (is_spent() || node.is_lookaround())
      return;
    if (node.what == kind::character)
      return append_utf8(text, sample_character(node.characters, variant));
    if (node.what == kind::choice && !node.parts.empty())
      return write(node.parts[variant % node.parts.size()]);
    const auto wanted = node.min + extra_repeats;
    const auto times = node.what == kind::repeat
                           ? std::min(wanted, node.max.value_or(wanted))
                           : 1;
    for (std::size_t i = 0; i < times && !is_spent(); ++i)
      for (const auto& part : node.parts)
        write(part);
  }
};

std::optional<std::string> sample_of_pattern(std::string_view pattern,
                                             std::size_t min_length,
                                             std::size_t variant) try {
  pattern_budget budget;
  const auto root = parse_pattern(pattern, budget);
  pattern_sampler sampler{variant};
  for (;; ++sampler.extra_repeats) {
    sampler.text.clear();
    sampler.write(root);
    if (count_code_points(sampler.text) >= min_length
        || sampler.extra_repeats >= min_length || sampler.is_spent())
      return std::string{
          first_code_points(sampler.text, max_sample_characters)};
  }
} catch (const pattern_error&) {
  return std::nullopt; // `unchecked` lets a schema have any pattern
}

std::optional<std::string> sample_of_format(const json_node* format,
                                            std::size_t variant) {
  for (const auto& [name, sample] : format_samples)
    if (format && format->text == name) {
      std::string out{sample};
      std::ranges::replace(out, '#', static_cast<char>('1' + variant % 9));
      return out;
    }
  return std::nullopt;
}

} // namespace

const json_node* applied_schemas::first(std::string_view keyword) const {
  for (const auto* part : parts)
    if (const auto* value = part->find(keyword))
      return value;
  return nullptr;
}

std::optional<double>
applied_schemas::greatest(std::string_view keyword) const {
  return extreme_keyword(*this, keyword, std::greater{});
}

std::optional<double> applied_schemas::least(std::string_view keyword) const {
  return extreme_keyword(*this, keyword, std::less{});
}

std::size_t applied_schemas::count(std::string_view keyword,
                                   std::size_t limit) const {
  return static_cast<std::size_t>(std::clamp(greatest(keyword).value_or(0), 0.0,
                                             static_cast<double>(limit)));
}

std::string sample_string(const applied_schemas& schemas, std::size_t variant) {
  const auto min_length = schemas.count("minLength", max_sample_characters);
  const auto* pattern = schemas.first("pattern");
  const auto formatted = sample_of_format(schemas.first("format"), variant);
  // zod writes a format together with a pattern for it.
  if (formatted && (!pattern || variant % 2 == 0))
    return *formatted;
  if (pattern)
    if (auto text = sample_of_pattern(
            pattern->text, std::max<std::size_t>(min_length, 1), variant))
      return *std::move(text);
  auto out = variant == 0 ? "string" : fmt::format("{}string", variant + 1);
  out.resize(std::max(out.size(), min_length), 'x');
  if (const auto most = schemas.least("maxLength");
      most && *most >= 0 && *most < static_cast<double>(out.size()))
    out.resize(static_cast<std::size_t>(*most));
  return out;
}

std::string sample_number(const applied_schemas& schemas, bool is_integer,
                          std::size_t variant) {
  constexpr auto far = std::numeric_limits<double>::infinity();
  const auto multiple = schemas.greatest("multipleOf").value_or(0);
  const auto step = multiple > 0 ? multiple : 1;
  const auto minimum = schemas.greatest("minimum").value_or(-far);
  const auto above = schemas.greatest("exclusiveMinimum").value_or(-far);
  const auto maximum = schemas.least("maximum").value_or(far);
  const auto below = schemas.least("exclusiveMaximum").value_or(far);
  // In steps.
  const auto lowest =
      std::max(std::ceil(minimum / step), std::floor(above / step) + 1);
  const auto highest =
      std::min(std::floor(maximum / step), std::ceil(below / step) - 1);
  const auto start = std::max(lowest, std::ceil(1 / step));
  const auto offset = static_cast<double>(variant);
  auto value = step
               * (start + offset <= highest
                      ? start + offset
                      : std::max(lowest, std::min(start, highest) - offset));
  if (lowest > highest && !is_integer)
    value = std::max(minimum, above) / 2 + std::min(maximum, below) / 2;
  if (!std::isfinite(value))
    return "0";
  // 15 digits hide the error of a product such as 3 * 0.1.
  return value == std::floor(value) && std::abs(value) < 1e21
             ? fmt::format("{:.0f}", value + 0.0)
             : fmt::format("{:.15g}", value);
}

} // namespace postrider::api
