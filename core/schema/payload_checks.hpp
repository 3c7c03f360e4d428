#pragma once

#include "core/json/json_tree.hpp"
#include "core/schema/decimal.hpp"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <re2/re2.h>
#include <string>
#include <string_view>
#include <vector>

namespace postrider {

/// What a check looks at; the words are those of `payload_rules`.
enum class demand : std::uint8_t {
  type,
  one_of,
  minimum,
  maximum,
  above,
  below,
  multiple,
  min_length,
  max_length,
  pattern,
  required,
  property,
  like,
  others,
  names,
  needs,
  with,
  min_members,
  max_members,
  min_items,
  max_items,
  items,
  item,
  distinct,
  contains,
  any,
  one,
  negated,
  choice,
  never
};

struct payload_check;
using payload_rule = std::vector<payload_check>;

/// One check with its argument ready for use.
struct payload_check {
  demand what = demand::never;
  const json_node* argument = nullptr; ///< as it was read
  std::string_view schema;             ///< place of the keyword
  std::string_view detail;
  decimal number;
  std::size_t count = 0;
  std::string_view name;
  std::vector<std::unique_ptr<re2::RE2>> patterns;
  std::vector<payload_rule> rules;
};

/// Appends the checks of a rule; false when it is none. They point into it.
bool read_rule(const json_node& from, payload_rule& out);

} // namespace postrider
