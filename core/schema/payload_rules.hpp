#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace postrider {

/// Where and how a payload breaks its schema.
struct schema_mismatch {
  std::string pointer; ///< of the value, a JSON Pointer within the payload
  std::string schema;  ///< of the keyword that it breaks, within the schema
  std::string detail;  ///< what would be right: `must be a string`

  friend bool operator==(const schema_mismatch&,
                         const schema_mismatch&) = default;
};

/// What a JSON Schema demands, taken apart once and asked often; the database's
/// `schema_fault` goes by the same text. A rule is a JSON array of checks:
/// [what, argument, the keyword's place in the schema, what would be right].
/// Checks follow each other; the first that fails counts. What is not of the
/// kind that a check speaks of passes it.
///
/// | what | argument | a value passes when |
/// |---|---|---|
/// | type | [type, …] | it is of one of them |
/// | enum | [value, …] | it equals one of them |
/// | minimum maximum above below multiple | number | the number is that |
/// | min_length max_length | n | the string has so many code points |
/// | pattern | pattern | it is found in the string |
/// | required | name | the object has this member |
/// | property | [name, rule] | that member, if there, passes |
/// | like | [pattern, rule] | all members with such names pass |
/// | others | [[name, …], [pattern, …], rule] | all other members pass |
/// | names | rule | the names of all members pass |
/// | needs | [name, other] | with the one member it has the other |
/// | with | [name, rule] | with this member it passes itself |
/// | min_members max_members min_items max_items | n | it has so many |
/// | items | [from, rule] | all items from this index on pass |
/// | item | [index, rule] | that item, if there, passes |
/// | distinct | null | no two items are equal |
/// | contains | rule | one item at least passes |
/// | any one | [rule, …] | it passes one at least, or exactly one |
/// | not | rule | it does not pass |
/// | if | [rule, rule, rule] | it passes the second, or else the third |
/// | never | null | never |
class payload_rules {
public:
  /// Null when `text` is no rule.
  static std::shared_ptr<const payload_rules> read(std::string text);

  /// The first thing that is wrong with a payload. `json` has been found to be
  /// JSON, nested less than 1024 deep. Thread-safe.
  std::optional<schema_mismatch> judge(std::string_view json) const;

  ~payload_rules();

private:
  struct parts;
  explicit payload_rules(std::unique_ptr<parts> from);

  std::unique_ptr<parts> parts_;
};

} // namespace postrider
