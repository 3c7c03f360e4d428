#pragma once

#include "core/template/escaping.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

// The syntax of one string in a template: `Order ${payload.id | default:0}`.
namespace postrider::templates {

struct named_value;

inline constexpr std::size_t max_path_steps = 16;
inline constexpr std::size_t max_modifiers = 8;

/// Field names; in an array, a step is an index.
using field_path = std::vector<std::string>;

/// Turns a value into text.
struct conversion {
  escaping syntax = escaping::none;
  bool as_json = false;       ///< a string keeps its quotes
  std::size_t max_length = 0; ///< in characters; 0: no limit
};

/// How an id or a time is written.
enum class notation : std::uint8_t { usual, uuid, hex, seconds, milliseconds };

struct value_reference {
  std::string name; ///< with its path, for errors
  const named_value* value = nullptr;
  field_path path;
  notation written = notation::usual;
};

struct placeholder : value_reference {
  /// Tried in turn while the value is missing or null.
  std::vector<value_reference> alternatives;
  /// `event_and_endpoint_id` replaces a value that is missing, or that several
  /// deliveries would share.
  bool per_endpoint = false;
  std::string fallback; ///< JSON for a missing or null value; empty: none
  bool optional = false;
  std::vector<conversion> conversions;
};

struct text_pattern {
  /// Each placeholder, after the literal text that precedes it.
  std::vector<std::pair<std::string, placeholder>> parts;
  std::string tail;

  /// The placeholder, if the text is nothing else.
  const placeholder* lone() const {
    return parts.size() == 1 && parts.front().first.empty() && tail.empty()
               ? &parts.front().second
               : nullptr;
  }
};

/// An error starts with `at character N`, counted from 1. `text` is UTF-8.
std::variant<text_pattern, std::string> parse_text(std::string_view text);

/// Reads `order.items[0]['unit price']`.
std::variant<field_path, std::string> parse_path(std::string_view text);

} // namespace postrider::templates
