#include "ingest/schema/schema_compiler.hpp"

#include "config/nearest.hpp"
#include "core/json/json_text.hpp"
#include "core/json/json_writer.hpp"
#include "core/utf8.hpp"

#include <algorithm>

namespace postrider::api {

namespace {

/// Keywords that constrain nothing, so skipping them needs no warning.
constexpr std::string_view annotation_keywords[] = {
    "$anchor",     "$comment",      "$defs",    "$dynamicAnchor", "$id",
    "$schema",     "$vocabulary",   "default",  "definitions",    "deprecated",
    "description", "discriminator", "example",  "examples",       "id",
    "readOnly",    "title",         "writeOnly"};

constexpr std::string_view keywords_after_draft_7[] = {
    "$dynamicRef",      "dependentRequired",    "dependentSchemas",
    "maxContains",      "minContains",          "prefixItems",
    "unevaluatedItems", "unevaluatedProperties"};

/// Stricter than a suggestion, since it refuses the schema: custom annotations
/// such as `note` and `tsAdditionalProperties` must not count.
bool is_misspelling(std::string_view name, std::string_view keyword) {
  return name.size() > 2 && keyword.size() > 3 && name[0] == keyword[0]
         && name.size() + 1 >= keyword.size()
         && name.size() <= keyword.size() + 1
         && config::nearest(name, std::vector{std::string{keyword}});
}

/// The pointer to the first value that `jsonb` cannot hold. Each level parses
/// its text again, so only the outer ones are searched.
std::string unstorable_value(const json_value& value, const std::string& at,
                             int levels = 24) {
  std::vector<json_member> parts;
  if (value.kind == json_kind::object)
    parts = members_of(value);
  else if (value.kind == json_kind::array)
    for (const auto& item : elements_of(value))
      parts.push_back({std::to_string(parts.size()), item});
  for (const auto& part : parts)
    if (levels > 0 && !json_tree{part.value.text}.fits())
      return unstorable_value(part.value, pointer_to(at, part.key), levels - 1);
  return at;
}

} // namespace

schema_graph schema_compiler::run(node root) {
  rule(root);
  for (; current_ < queue_.size() && !report_.stopped(); ++current_)
    if (queue_[current_])
      compile();
  return std::move(graph_);
}

std::size_t schema_compiler::rule(node schema) {
  if (report_.stopped())
    return 0;
  scoped_schema key{&schema, {}};
  if (!queue_.empty())
    key.second = queue_[current_]->second;
  const auto& anchors = index_.locate(schema).resource->dynamic_anchors;
  key.second.insert(anchors.begin(), anchors.end());
  const auto [entry, added] = rules_.try_emplace(std::move(key), queue_.size());
  if (added) {
    queue_[empty_rule()] = &entry->first;
    count_bytes(4 * (schema.items.size() + entry->first.second.size()));
  }
  if (rules_.size() > schema_bounds::parts)
    report_.stop("", "too_large",
                 "with every $dynamicAnchor scope expanded, contains more than "
                     + std::to_string(schema_bounds::parts) + " subschemas");
  return entry->second;
}

std::size_t schema_compiler::empty_rule() {
  graph_.rules.emplace_back();
  queue_.push_back(nullptr);
  return queue_.size() - 1;
}

void schema_compiler::compile() {
  schema_ = queue_[current_]->first;
  here_ = &index_.locate(*schema_);
  if (schema_->what == json_node::type::boolean) {
    if (schema_->text == "false")
      add({"never", here_->pointer, "must not be present", "null"});
    return;
  }
  if (schema_->what != json_node::type::object)
    return report_.fail(here_->pointer, "wrong_type",
                        "must be a schema: an object, true or false");
  for (const auto& row : keywords())
    if (const auto* value = sibling(row.name))
      (this->*row.write)({row, *value, pointer_to(here_->pointer, row.name)});
  for (const auto& member : schema_->items)
    report_if_unchecked(member.name);
}

const json_node* schema_compiler::sibling(std::string_view name) const {
  const auto* value = index_.keyword(*schema_, name);
  if (!value || (here_->only_ref && name != "$ref")
      || (here_->draft == schema_draft::v7
          && std::ranges::count(keywords_after_draft_7, name) > 0))
    return nullptr;
  return value;
}

void schema_compiler::report_if_unchecked(std::string_view name) {
  const bool known = std::ranges::count(keywords(), name, &keyword::name) > 0;
  if (!index_.keyword(*schema_, name) || name.starts_with("x-")
      || std::ranges::count(annotation_keywords, name) > 0)
    return;
  const auto at = pointer_to(here_->pointer, name);
  if (name == "$recursiveRef"
      || (here_->draft == schema_draft::v2019
          && (name == "unevaluatedItems" || name == "prefixItems"
              || name == "$dynamicRef")))
    return report_.fail(at, "unknown_keyword",
                        "is not supported in draft 2019-09: use 2020-12");
  if (known && sibling(name))
    return;
  auto detail = std::string{first_code_points(name, 64)} + " is not checked";
  if (known)
    detail.append(here_->only_ref ? " next to $ref" : "")
        .append(" in draft 7: set $schema to draft 2020-12");
  else
    for (const auto& row : keywords())
      if (is_misspelling(name, row.name))
        return report_.fail(at, "unknown_keyword",
                            "is not a keyword (did you mean "
                                + std::string{row.name}
                                + "?): correct it, or list it in `unchecked`");
  report_.warn(at, "unchecked_keyword", std::move(detail));
}

void schema_compiler::add(schema_check check) {
  count_bytes(20 + check.at.size() + check.detail.size() + check.before.size());
  if (!report_.stopped())
    graph_.rules[current_].push_back(std::move(check));
}

void schema_compiler::count_bytes(std::size_t bytes) {
  bytes_ += bytes;
  if (bytes_ > schema_bounds::compiled_bytes)
    report_.stop("", "too_large",
                 "compiles to more than "
                     + std::to_string(schema_bounds::compiled_bytes)
                     + " bytes");
}

void schema_compiler::reference(const use& given) {
  const auto text = given.value.text;
  if (given.value.what != json_node::type::string)
    return report_.fail(given.at, "wrong_type", "must be a string");
  count_bytes(text.size());
  const auto* target = index_.resolve(*schema_, text, given.at);
  if (!target)
    return;
  const auto* anchor = target->find("$dynamicAnchor");
  if (given.row.name == "$dynamicRef" && anchor
      && text.ends_with('#' + std::string{anchor->text})) {
    const auto& scope = queue_[current_]->second;
    if (const auto outermost = scope.find(anchor->text);
        outermost != scope.end())
      target = outermost->second;
  }
  add({"all", given.at, "", "", {rule(*target)}});
}

std::string schema_compiler::to_json(std::string_view text) {
  return json_writer{}.string(text).take();
}

std::string rules_of(std::string_view schema,
                     std::span<const std::string> unchecked,
                     const std::string& at, faults& found,
                     std::vector<fault>* warnings) {
  if (schema.size() > schema_bounds::bytes) {
    found.add(at, "too_long",
              "must be at most " + std::to_string(schema_bounds::bytes)
                  + " bytes");
    return {};
  }
  const json_tree tree{schema};
  if (!tree.fits()) {
    found.add(unstorable_value(std::get<json_value>(read_json(schema)), at),
              "bad_text",
              "must not contain \\u0000, unpaired surrogates or out-of-range "
              "numbers");
    return {};
  }
  schema_report report{at, found, warnings};
  schema_index index{tree.root(), unchecked, report};
  const auto graph = schema_compiler{index, report}.run(tree.root());
  check_references(graph, report);
  return report.failed() ? "" : write_rules(graph);
}

} // namespace postrider::api
