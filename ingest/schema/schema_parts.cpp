#include "core/json/json_writer.hpp"
#include "ingest/schema/schema_compiler.hpp"

// The keywords that hold schemas or speak of members.

namespace postrider::api {

namespace {

using kind = json_node::type;

constexpr std::size_t longest_name = 120;

std::string shown_name(std::string_view name) {
  return '"' + std::string{name.substr(0, longest_name)} + '"';
}

std::string step(const std::string& at, std::size_t index) {
  return at + '/' + std::to_string(index);
}

/// A check with the argument [first, rule], which reports that rule's errors.
schema_check pair_check(std::string_view what, const std::string& first,
                        std::size_t rule) {
  return {what, "", "", '[' + first + ',', {rule}, "]"};
}

} // namespace

std::span<const json_node> schema_compiler::members(const use& given) {
  if (given.value.what == kind::object)
    return given.value.items;
  report_.fail(given.at, "wrong_type", "must be an object");
  return {};
}

std::span<const json_node> schema_compiler::some(const use& given) {
  if (given.value.what == kind::array && !given.value.items.empty())
    return given.value.items;
  report_.fail(given.at, "wrong_type", "must be a non-empty array");
  return {};
}

void schema_compiler::required(const use& given) {
  if (given.value.what != kind::array)
    return report_.fail(given.at, "wrong_type",
                        "must be an array of property names");
  for (std::size_t i = 0; const auto& name : given.value.items) {
    const auto at = step(given.at, i++);
    if (name.what != kind::string)
      return report_.fail(at, "wrong_type", "must be a property name");
    add({"required", at, "must have the field " + shown_name(name.text),
         to_json(name.text)});
  }
}

void schema_compiler::properties(const use& given) {
  for (const auto& member : members(given))
    add(pair_check("property", to_json(member.name), rule(member)));
}

void schema_compiler::pattern_properties(const use& given) {
  for (const auto& member : members(given))
    add(pair_check("like",
                   pattern(member.name, pointer_to(given.at, member.name)),
                   rule(member)));
}

void schema_compiler::additional_properties(const use& given) {
  json_writer names;
  names.begin_array();
  if (const auto* known = schema_->find("properties"))
    for (const auto& member : known->items)
      names.string(member.name);
  json_writer patterns;
  patterns.begin_array();
  if (const auto* known = schema_->find("patternProperties"))
    for (const auto& member : known->items)
      patterns.raw(pattern(member.name, here_->pointer + "/patternProperties"));
  add(pair_check("others",
                 names.end_array().take() + ',' + patterns.end_array().take(),
                 rule(given.value)));
}

void schema_compiler::dependencies(const use& given) {
  for (const auto& member : members(given)) {
    const auto at = pointer_to(given.at, member.name);
    const auto first = '[' + to_json(member.name) + ',';
    const bool is_array = member.what == kind::array;
    if (given.row.check == "with" || (given.row.check.empty() && !is_array)) {
      add({"with", at, "", first, {rule(member)}, "]"});
      continue;
    }
    if (!is_array)
      return report_.fail(at, "wrong_type",
                          "must be an array of property names");
    for (const auto& other : member.items) {
      if (report_.stopped())
        return;
      if (other.what != kind::string)
        return report_.fail(at, "wrong_type",
                            "must contain only property names");
      add({"needs", at,
           "must have the field " + shown_name(other.text) + " when it has "
               + shown_name(member.name),
           first + to_json(other.text) + ']'});
    }
  }
}

void schema_compiler::prefix_items(const use& given) {
  if (given.value.what != kind::array)
    return report_.fail(given.at, "wrong_type", "must be an array of schemas");
  for (std::size_t i = 0; const auto& item : given.value.items)
    add(pair_check("item", std::to_string(i++), rule(item)));
}

void schema_compiler::items(const use& given) {
  if (given.value.what == kind::array)
    return prefix_items(given);
  const auto* prefix =
      here_->draft == schema_draft::v7 ? nullptr : schema_->find("prefixItems");
  add(pair_check("items", std::to_string(prefix ? prefix->items.size() : 0),
                 rule(given.value)));
}

void schema_compiler::additional_items(const use& given) {
  const auto* prefix = schema_->find("items");
  if (!prefix || prefix->what != kind::array)
    return report_.warn(
        given.at, "without_effect",
        "additionalItems has no effect unless `items` is an array");
  add(pair_check("items", std::to_string(prefix->items.size()),
                 rule(given.value)));
}

void schema_compiler::contains(const use& given) {
  const auto bound = [&](std::string_view name, std::string_view otherwise) {
    const auto* value = sibling(name);
    return value ? read_count(*value, pointer_to(here_->pointer, name))
                 : std::string{otherwise};
  };
  const auto min = bound("minContains", "1");
  const auto max = bound("maxContains", unlimited_count);
  if (min == "1" && max == unlimited_count)
    return add({"contains",
                given.at,
                "must contain an item that matches the schema",
                "",
                {rule(given.value)}});
  const auto range =
      max == unlimited_count ? "at least " + min : min + " to " + max;
  add({"count",
       given.at,
       "must contain " + range + " items that match the schema",
       '[' + min + ',' + max + ',',
       {rule(given.value)},
       "]"});
}

void schema_compiler::subschema(const use& given) {
  add({given.row.check,
       given.at,
       std::string{given.row.detail},
       "",
       {rule(given.value)}});
}

void schema_compiler::all_of(const use& given) {
  for (const auto& one : some(given))
    add({"all", given.at, "", "", {rule(one)}});
}

void schema_compiler::alternatives(const use& given) {
  std::vector<std::size_t> branches;
  for (const auto& one : some(given))
    branches.push_back(rule(one));
  add({given.row.check, given.at, std::string{given.row.detail}, "[",
       std::move(branches), "]"});
}

void schema_compiler::condition(const use& given) {
  const auto branch = [&](std::string_view name) {
    const auto* value = sibling(name);
    return value ? rule(*value) : empty_rule();
  };
  add({"if",
       given.at,
       "",
       "[",
       {rule(given.value), branch("then"), branch("else")},
       "]"});
}

/// A keyword that is compiled with the one that its row names.
void schema_compiler::companion(const use& given) {
  if (!schema_->find(given.row.check))
    report_.warn(given.at, "without_effect",
                 std::string{given.row.name} + " has no effect without `"
                     + std::string{given.row.check} + '`');
}

void schema_compiler::unevaluated(const use& given) {
  add(pair_check("unevaluated", to_json(given.row.check), rule(given.value)));
}

} // namespace postrider::api
