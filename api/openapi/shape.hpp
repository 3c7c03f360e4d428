#pragma once

#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

namespace postrider::api {

/// One member of an object, or one parameter of a query.
struct member {
  std::string name;
  std::string schema;  ///< JSON Schema, an object
  std::string about;   ///< empty where the name says it all
  bool always = false; ///< required in a request, never left out of an answer
};

/// Marks a member that is always there.
inline constexpr bool always = true;

/// What a body looks like: the document shows it under its name, and whoever
/// reads such a body knows its members from here.
class shape {
public:
  /// An object of these members and no others.
  shape(std::string name, std::string about, std::vector<member> members);
  /// Something else.
  shape(std::string name, std::string schema);

  const std::string& name() const { return name_; }
  /// Of the members, for an `object_reader`.
  const std::vector<std::string>& names() const { return names_; }
  const std::vector<member>& members() const { return members_; }
  /// JSON Schema, an object.
  const std::string& schema() const { return schema_; }

private:
  std::string name_;
  std::vector<member> members_;
  std::vector<std::string> names_;
  std::string schema_;
};

/// A response field that an update accepts, so that a fetched object can be
/// edited and sent back.
member read_only(std::string name, std::string schema);

/// The merge patch of an object: nothing is required, `null` is the default
/// again, and `fixed` members are replaced by the `read_only` ones in `echoed`.
shape patch_of(const shape& whole, std::string name, std::string about,
               std::initializer_list<std::string_view> fixed,
               const std::vector<member>& echoed = {});

// JSON Schemas for what occurs often.
inline constexpr const char* a_text = R"({"type":"string"})";
inline constexpr const char* a_time =
    R"({"type":"string","format":"date-time"})";
inline constexpr const char* a_count = R"({"type":"integer","minimum":0})";
inline constexpr const char* a_number = R"({"type":"number"})";
inline constexpr const char* a_flag = R"({"type":"boolean"})";
inline constexpr const char* anything = "{}";
/// An id that callers give.
inline constexpr const char* an_own_id =
    R"({"type":"string","pattern":"^[A-Za-z0-9_.:-]{1,256}$"})";
inline constexpr const char* some_headers =
    R"({"type":"object","additionalProperties":{"type":"string"}})";

/// The schema and what it is about.
std::string with_description(std::string schema, std::string_view about);
std::string text_up_to(int characters);
/// Unlike `text_up_to`, may be empty.
std::string free_text_up_to(int characters);
/// An id of ours: its prefix without `_`.
std::string id_of_kind(std::string_view prefix);
std::string whole_number(std::int64_t lowest, std::int64_t highest);
std::string number_from(double lowest, double highest);
std::string one_of(const std::vector<std::string_view>& words);
/// Whether `one_of` produced this schema, or that of its items.
bool is_one_of(std::string_view schema);
bool is_list(std::string_view schema);
std::string list_of(std::string_view schema);
std::string or_null(std::string_view schema);
std::string object_of(const std::vector<member>& members);

} // namespace postrider::api
