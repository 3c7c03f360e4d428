#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace postrider::tracing {

struct trace_id {
  std::uint64_t high = 0;
  std::uint64_t low = 0;

  friend bool operator==(const trace_id&, const trace_id&) = default;
};

/// What a W3C `traceparent` says.
struct trace_context {
  static constexpr std::uint8_t sampled_flag = 1;
  static constexpr std::uint8_t random_flag = 2;

  trace_id trace;
  std::uint64_t span = 0; ///< 0: none, as before a trace's first span
  std::uint8_t flags = 0;

  friend bool operator==(const trace_context&, const trace_context&) = default;
};

/// Also accepts later versions without further fields, as `postrider.publish`
/// does. Nothing for version `ff` or an id of zeros.
std::optional<trace_context> parse_traceparent(std::string_view text);
std::string to_traceparent(const trace_context& context);

std::string to_hex(const trace_id& id);
std::string to_hex(std::uint64_t span);

} // namespace postrider::tracing
