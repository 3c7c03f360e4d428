#pragma once

#include "core/tracing/trace_context.hpp"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

namespace postrider::tracing {

/// Never a payload, a header value, a URL's path or query, or a secret.
struct attribute {
  std::string_view key; ///< outlives the span
  std::variant<std::string, std::int64_t> value;
};

/// Numbered as in OTLP.
enum class span_kind : std::uint8_t { client = 3, producer = 4 };

struct span {
  std::string_view name; ///< a literal
  span_kind kind = span_kind::client;
  trace_context context;
  std::uint64_t parent = 0; ///< 0: a root span
  std::chrono::system_clock::time_point start = {};
  std::chrono::system_clock::time_point end = {};
  std::vector<attribute> attributes = {};
  std::optional<trace_context> link = {};
  bool failed = false;

  void fail(std::string_view error_type) {
    failed = true;
    attributes.push_back({"error.type", std::string{error_type}});
  }
};

/// The context of a recorded child of `parent`.
inline trace_context child_of(const trace_context& parent, std::uint64_t span) {
  return {parent.trace, span,
          static_cast<std::uint8_t>((parent.flags & trace_context::random_flag)
                                    | trace_context::sampled_flag)};
}

} // namespace postrider::tracing
