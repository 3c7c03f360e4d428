#pragma once

#include "core/json/json_tree.hpp"
#include "core/schema/decimal.hpp"
#include "core/schema/pattern_automaton.hpp"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <re2/re2.h>
#include <string>
#include <string_view>
#include <vector>

// The stored form of a compiled schema. A rule is a JSON array of checks, each
// [what, argument, pointer to the keyword, error message]. The first failure is
// reported. A value passes the checks that are meant for other types.
//
// | what | argument | a value passes when |
// |---|---|---|
// | type | [type, …] | it is of one of them |
// | enum | [value, …] | it equals one of them |
// | minimum maximum above below multiple | number | the number is that |
// | min_length max_length | n | the string has so many code points |
// | pattern | pattern | it is found in the string |
// | required | name | the object has this member |
// | property | [name, rule] | that member, if there, passes |
// | like | [pattern, rule] | all members with such names pass |
// | others | [[name, …], [pattern, …], rule] | all other members pass |
// | names | rule | the names of all members pass |
// | needs | [name, other] | with the one member it has the other |
// | with | [name, rule] | with this member it passes itself |
// | min_members max_members min_items max_items | n | it has so many |
// | items | [from, rule] | all items from this index on pass |
// | item | [index, rule] | that item, if there, passes |
// | distinct | null | no two items are equal |
// | contains | rule | one item at least passes |
// | any one | [rule, …] | it passes one at least, or exactly one |
// | not | rule | it does not pass |
// | if | [rule, rule, rule] | it passes the second, or else the third |
// | never | null | never |
//
// In the nested form, which every release reads, the text is the root rule. The
// step limit applies if its first check has the message "metered"; rules stored
// before that limit existed keep their verdicts.
//
// The table form is [2, root rule, entry, ...] and is always metered. Within it
// a rule is the index of its entry, so rules can be shared and recursive. A
// pattern can also be {"entry", "passes", "steps"}: the index of an array of
// automata, their number, and the cost of loading them. It has more checks:
//
// | all | rule | it passes that rule too |
// | count | [min, max, rule] | so many items pass |
// | unevaluated | [type, rule] | what no other check covered passes; is last |

namespace postrider {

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
  all,
  unevaluated,
  never
};

struct payload_rule;

struct payload_pattern {
  const re2::RE2* portable = nullptr;
  const std::vector<pattern_automaton>* automata = nullptr;
  std::size_t passes = 1;
  std::size_t steps = 1;
};

/// One check with its argument ready for use.
struct payload_check {
  demand what = demand::never;
  const json_node* argument = nullptr; ///< as it was read
  std::size_t argument_size = 0;       ///< as `jsonb`
  std::string_view schema;             ///< place of the keyword
  std::string_view detail;
  decimal number;
  std::size_t count = 1;
  std::size_t max_count = SIZE_MAX;
  std::string_view name;
  /// The values of `enum` or the names of `others`, ordered by `json_less`.
  std::vector<const json_node*> values;
  std::vector<payload_pattern> patterns;
  std::vector<const payload_rule*> rules;
};

inline bool json_less(const json_node* a, const json_node* b) {
  return std::is_lt(compare(*a, *b));
}

struct payload_rule {
  std::vector<payload_check> checks;
  const json_node* source = nullptr;
  std::size_t size = 0; ///< as `jsonb`
};

/// Owns what the checks of one schema point to, except the JSON.
struct payload_program {
  std::deque<payload_rule> rules; ///< the root first
  std::map<std::string_view, re2::RE2> expressions;
  std::map<const json_node*, std::vector<pattern_automaton>> automata;
  bool metered = false;
};

/// False if `from` is in neither form. `out` points into it.
bool read_program(const json_node& from, payload_program& out);

} // namespace postrider
