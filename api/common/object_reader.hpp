#pragma once

#include "api/common/rfc3339.hpp"
#include "core/http/header.hpp"
#include "core/json/faults.hpp"
#include "core/json/json_text.hpp"
#include "core/names.hpp"

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace postrider::api {

/// Reads the members of one object by name and type, and notes what is wrong.
/// A member that is `null` counts as absent for the typed readers.
class object_reader {
public:
  /// Notes unknown members, with the known one that was probably meant, and
  /// known ones that are given twice, however they are spelled.
  object_reader(const json_value& object, std::span<const std::string> known,
                faults& out, std::string at = {});

  /// The member as it stands, `null` included; nothing when absent.
  const json_value* find(std::string_view name) const;
  bool is_null(std::string_view name) const;
  /// Like `find`, but treats `null` as absent.
  const json_value* present(std::string_view name) const;

  /// A string of 1 to `longest` bytes without NUL.
  std::optional<std::string> text(std::string_view name,
                                  std::size_t longest = 255);
  /// The same, where absence is a fault.
  std::string required_text(std::string_view name, std::size_t longest = 255);
  /// Like `text`, but may be empty: for names, descriptions and notes.
  std::optional<std::string> free_text(std::string_view name,
                                       std::size_t longest = 255);
  /// Like `text`, without surrounding whitespace: for URLs, types and secrets.
  std::optional<std::string> token(std::string_view name,
                                   std::size_t longest = 255);
  /// A `token` in lowercase: for enumerated values.
  std::optional<std::string> keyword(std::string_view name);
  /// A `token`, or an integer as its decimal text.
  std::optional<std::string> id(std::string_view name,
                                std::size_t longest = max_id_size);
  /// The field `tenant`, which is required if `fallback` is empty.
  std::string tenant(std::string_view fallback);
  /// A `free_text`, or an integer as its decimal text. Empty if absent.
  std::string label(std::string_view name);
  /// Any form of core/timestamp.hpp.
  std::optional<time_ms> time(std::string_view name);
  /// Records an error if the member is absent.
  void require(std::string_view name);
  /// Records an error if the member is present with another value.
  void require_unchanged(std::string_view name, std::string_view current);

  // Booleans and numbers may also be quoted.
  std::optional<bool> flag(std::string_view name);
  std::optional<int> whole(std::string_view name, int lowest, int highest);
  /// So many bytes, 1 at least.
  std::optional<std::int64_t> bytes(std::string_view name,
                                    std::int64_t highest);
  /// A whole number from 0.
  std::optional<std::int64_t> count(std::string_view name,
                                    std::int64_t highest);
  /// Whole or not.
  std::optional<double> number(std::string_view name, double lowest,
                               double highest);
  /// Seconds or a duration such as "1m30s", as milliseconds.
  std::optional<std::int64_t> seconds(std::string_view name, double lowest,
                                      double highest);

  /// The same in whole seconds, from 0.
  std::optional<int> whole_seconds(std::string_view name, int highest);

  /// What core/payload_lifetime.hpp reads.
  std::optional<std::chrono::seconds> lifetime(std::string_view name);

  /// The pointer to a member.
  std::string at(std::string_view name) const;
  void fail(std::string_view name, std::string_view code, std::string detail);
  /// Notes that a member is something else than it should be.
  void wrong_type(std::string_view name, const std::string& wanted);
  /// Records an error unless `id` is empty or a valid client-assigned id.
  void check_id(std::string_view name, std::string_view id);

private:
  template <class Int>
  std::optional<Int> whole_from(std::string_view name, Int lowest, Int highest);
  std::optional<double> number(std::string_view name, double lowest,
                               double highest, std::string_view unit);

  std::vector<json_member> members_;
  faults& faults_;
  std::string at_;
};

/// A string without NUL, of at most `longest` bytes, or what is wrong with it.
std::optional<std::string> plain_text(const json_value& value,
                                      std::size_t longest,
                                      const std::string& pointer, faults& out);

/// Whether the value is a number without a fraction or exponent.
bool is_integer_literal(const json_value& value);

/// Records an error and returns false unless the body is a JSON object.
bool require_object(const json_value& body, faults& found);

} // namespace postrider::api
