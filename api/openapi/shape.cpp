#include "api/openapi/shape.hpp"

#include "core/json/json_writer.hpp"

#include <algorithm>

namespace postrider::api {

namespace {

constexpr std::string_view list_start = R"({"type":"array","items":)";

std::string json_string(std::string_view text) {
  json_writer out;
  out.string(text);
  return out.take();
}

std::string numeric(std::string_view type, const std::string& lowest,
                    const std::string& highest) {
  return std::string{R"({"type":")"}
      .append(type)
      .append(R"(","minimum":)")
      .append(lowest)
      .append(R"(,"maximum":)")
      .append(highest)
      .append("}");
}

std::string decimal(double value) {
  json_writer out;
  out.decimal(value);
  return out.take();
}

} // namespace

shape::shape(std::string name, std::string about, std::vector<member> members)
    : name_{std::move(name)},
      members_{std::move(members)},
      schema_{with_description(object_of(members_), about)} {
  for (const auto& one : members_)
    names_.push_back(one.name);
}

shape::shape(std::string name, std::string schema)
    : name_{std::move(name)}, schema_{std::move(schema)} {}

member read_only(std::string name, std::string schema) {
  return {std::move(name), std::move(schema),
          "Read-only. Accepted so that a fetched object can be sent back."};
}

shape patch_of(const shape& whole, std::string name, std::string about,
               std::initializer_list<std::string_view> fixed,
               const std::vector<member>& echoed) {
  std::vector<member> members;
  for (auto one : whole.members()) {
    if (std::find(fixed.begin(), fixed.end(), one.name) != fixed.end())
      continue;
    if (!one.always)
      one.schema = or_null(one.schema);
    one.always = false;
    members.push_back(std::move(one));
  }
  members.insert(members.end(), echoed.begin(), echoed.end());
  return {std::move(name), std::move(about), std::move(members)};
}

std::string with_description(std::string schema, std::string_view about) {
  if (about.empty())
    return schema;
  const auto text = R"("description":)" + json_string(about);
  return schema.insert(1, schema == "{}" ? text : text + ',');
}

std::string text_up_to(int characters) {
  return R"({"type":"string","minLength":1,"maxLength":)"
         + std::to_string(characters) + "}";
}

std::string free_text_up_to(int characters) {
  return R"({"type":"string","maxLength":)" + std::to_string(characters) + "}";
}

std::string id_of_kind(std::string_view prefix) {
  return std::string{R"({"type":"string","pattern":"^)"}.append(prefix).append(
      R"(_[0-9a-z]{26}$"})");
}

std::string whole_number(std::int64_t lowest, std::int64_t highest) {
  return numeric("integer", std::to_string(lowest), std::to_string(highest));
}

std::string number_from(double lowest, double highest) {
  return numeric("number", decimal(lowest), decimal(highest));
}

std::string one_of(const std::vector<std::string_view>& words) {
  std::string out = R"({"type":"string","enum":[)";
  for (const auto word : words)
    out.append(out.back() == '[' ? "" : ",").append(json_string(word));
  return out + "]}";
}

bool is_one_of(std::string_view schema) {
  if (is_list(schema))
    schema.remove_prefix(list_start.size());
  return schema.starts_with(R"({"type":"string","enum":)");
}

bool is_list(std::string_view schema) {
  return schema.starts_with(list_start);
}

std::string list_of(std::string_view schema) {
  return std::string{list_start}.append(schema).append("}");
}

std::string or_null(std::string_view schema) {
  return std::string{R"({"anyOf":[)"}.append(schema).append(
      R"(,{"type":"null"}]})");
}

std::string object_of(const std::vector<member>& members) {
  std::string properties;
  std::string required;
  for (const auto& one : members) {
    properties.append(properties.empty() ? "" : ",")
        .append(json_string(one.name))
        .append(":")
        .append(with_description(one.schema, one.about));
    if (one.always)
      required.append(required.empty() ? "" : ",")
          .append(json_string(one.name));
  }
  return R"({"type":"object","properties":{)" + properties + R"(},"required":[)"
         + required + R"(]})";
}

} // namespace postrider::api
