#include "ingest/schema/schema_index.hpp"

#include <algorithm>
#include <charconv>
#include <filesystem>

namespace postrider::api {

namespace {

/// Keywords whose value is a schema or an array of schemas.
constexpr std::string_view schema_holders[] = {"additionalItems",
                                               "additionalProperties",
                                               "allOf",
                                               "anyOf",
                                               "contains",
                                               "contentSchema",
                                               "else",
                                               "if",
                                               "items",
                                               "not",
                                               "oneOf",
                                               "prefixItems",
                                               "propertyNames",
                                               "then",
                                               "unevaluatedItems",
                                               "unevaluatedProperties"};
/// Keywords whose value is an object of schemas.
constexpr std::string_view schema_maps[] = {"$defs",
                                            "definitions",
                                            "dependencies",
                                            "dependentSchemas",
                                            "patternProperties",
                                            "properties"};

schema_draft draft_named(std::string_view uri) {
  if (uri.ends_with('#'))
    uri.remove_suffix(1);
  for (const std::string_view scheme : {"http://", "https://"})
    if (uri.starts_with(scheme))
      uri.remove_prefix(scheme.size());
  if (uri == "json-schema.org/draft-07/schema")
    return schema_draft::v7;
  if (uri == "json-schema.org/draft/2019-09/schema")
    return schema_draft::v2019;
  if (uri == "json-schema.org/draft/2020-12/schema")
    return schema_draft::v2020;
  return schema_draft::undeclared;
}

/// Undoes the percent encoding of a fragment.
std::string decode(std::string_view text) {
  std::string out;
  for (std::size_t i = 0; i < text.size(); ++i) {
    unsigned value = 0;
    const auto* digits = text.data() + i + 1;
    if (text[i] == '%' && i + 2 < text.size()
        && std::from_chars(digits, digits + 2, value, 16).ptr == digits + 2) {
      out += static_cast<char>(value);
      i += 2;
    } else {
      out += text[i];
    }
  }
  return out;
}

std::string plain_step(std::string_view step) {
  std::string out;
  for (std::size_t i = 0; i < step.size(); ++i) {
    const bool escape = step[i] == '~' && i + 1 < step.size();
    if (escape)
      ++i;
    out += !escape ? step[i] : step[i] == '1' ? '/' : '~';
  }
  return out;
}

std::pair<std::string, std::string> split_fragment(std::string_view uri) {
  const auto mark = uri.find('#');
  return {std::string{uri.substr(0, mark)},
          mark == uri.npos ? "" : decode(uri.substr(mark + 1))};
}

/// RFC 3986 resolution without its character rules, which real identifiers
/// break. `reference` is not empty, and neither has a fragment.
std::string resolve_uri(std::string base, const std::string& reference) {
  if (reference.find(':') < reference.find_first_of("/?"))
    return reference;
  base.resize(std::min(base.find('?'), base.size()));
  if (reference.starts_with('?'))
    return base + reference;
  auto path = base.find(':') + 1;
  if (reference.starts_with("//"))
    return base.substr(0, path) + reference;
  if (base.compare(path, 2, "//") == 0)
    path = std::min(base.find('/', path + 2), base.size());
  std::filesystem::path merged{path < base.size() ? base.substr(path) : "/"};
  return base.substr(0, path)
         + merged.replace_filename(reference).lexically_normal().string();
}

void claim_name(schemas_by_name& names, const std::string& name,
                const json_node& schema) {
  auto& owner = names.try_emplace(name, &schema).first->second;
  if (owner && owner != &schema && std::is_neq(compare(*owner, schema)))
    owner = nullptr;
}

const json_node* child_at(const json_node& parent, const std::string& token) {
  if (parent.what != json_node::type::array)
    return parent.find(token);
  std::size_t index = 0;
  const auto* end = token.data() + token.size();
  const auto [stop, error] = std::from_chars(token.data(), end, index);
  return error == std::errc{} && stop == end && index < parent.items.size()
             ? &parent.items[index]
             : nullptr;
}

} // namespace

schema_index::schema_index(const json_node& root,
                           std::span<const std::string> unchecked,
                           schema_report& report)
    : unchecked_{unchecked},
      report_{report},
      looks_like_draft_7_{root.find("definitions") && !root.find("$defs")} {
  resources_.push_back({&root, "schema:/"});
  visit(root, {"", &resources_.back()}, 1);
}

const json_node* schema_index::keyword(const json_node& schema,
                                       std::string_view name) const {
  const auto* value = schema.find(name);
  return value && std::ranges::find(unchecked_, name) == unchecked_.end()
             ? value
             : nullptr;
}

void schema_index::visit(const json_node& schema, schema_location here,
                         std::size_t depth) {
  if (report_.stopped() || locations_.contains(&schema))
    return;
  if (locations_.size() >= schema_bounds::parts)
    return report_.stop("", "too_large",
                        "contains more than "
                            + std::to_string(schema_bounds::parts)
                            + " subschemas");
  if (depth > schema_bounds::depth)
    return report_.stop(here.pointer, "too_deep",
                        "is nested more than "
                            + std::to_string(schema_bounds::depth)
                            + " schemas deep");
  identify(schema, here);
  locations_.emplace(&schema, here);
  const auto below = [&](const json_node& child, std::string pointer) {
    visit(child, {std::move(pointer), here.resource, here.draft}, depth + 1);
  };
  for (const auto& member : schema.items) {
    const bool map = std::ranges::count(schema_maps, member.name) > 0;
    if (!map && std::ranges::count(schema_holders, member.name) == 0)
      continue;
    const auto at = pointer_to(here.pointer, member.name);
    if (map) {
      for (const auto& child : member.items)
        below(child, pointer_to(at, child.name));
      continue;
    }
    below(member, at);
    if (member.what == json_node::type::array)
      for (std::size_t i = 0; i < member.items.size(); ++i)
        below(member.items[i], pointer_to(at, std::to_string(i)));
  }
}

void schema_index::identify(const json_node& schema, schema_location& here) {
  if (const auto* uri = keyword(schema, "$schema")) {
    here.draft = draft_named(uri->text);
    if (here.draft == schema_draft::undeclared)
      report_.stop(here.pointer + "/$schema", "unknown_draft",
                   "must name draft 7, 2019-09 or 2020-12, such as "
                   "https://json-schema.org/draft/2020-12/schema");
  }
  here.only_ref =
      keyword(schema, "$ref")
      && (here.draft == schema_draft::v7
          || (here.draft == schema_draft::undeclared && looks_like_draft_7_));
  if (here.only_ref && !here.pointer.empty())
    return;
  if (const auto* id = keyword(schema, "$id")) {
    const auto [uri, anchor] = split_fragment(id->text);
    if (!uri.empty()) {
      resources_.push_back({&schema, resolve_uri(here.resource->uri, uri)});
      here.resource = &resources_.back();
      claim_name(by_uri_, here.resource->uri, schema);
    }
    if (here.resource->uri.size() > schema_bounds::uri_bytes)
      report_.stop(here.pointer + "/$id", "too_long",
                   "must resolve to at most "
                       + std::to_string(schema_bounds::uri_bytes) + " bytes");
    if (!anchor.empty())
      claim_name(here.resource->anchors, anchor, schema);
  }
  for (const auto* name : {"$anchor", "$dynamicAnchor"})
    if (const auto* anchor = keyword(schema, name))
      claim_name(here.resource->anchors, std::string{anchor->text}, schema);
  if (const auto* anchor = keyword(schema, "$dynamicAnchor")) {
    here.resource->dynamic_anchors.emplace(anchor->text, &schema);
    if (++dynamic_anchors_ > schema_bounds::dynamic_anchors)
      report_.stop(here.pointer + "/$dynamicAnchor", "too_large",
                   "may occur at most "
                       + std::to_string(schema_bounds::dynamic_anchors)
                       + " times");
  }
}

const json_node* schema_index::follow(const json_node& root,
                                      std::string_view pointer) {
  const auto* target = &root;
  auto here = locate(root);
  std::size_t tokens = 0;
  for (; !pointer.empty(); ++tokens) {
    pointer.remove_prefix(1);
    const auto end = std::min(pointer.find('/'), pointer.size());
    const auto token = plain_step(pointer.substr(0, end));
    pointer.remove_prefix(end);
    target = child_at(*target, token);
    if (!target)
      return nullptr;
    if (locations_.contains(target))
      here = locate(*target);
    else
      here.pointer = pointer_to(here.pointer, token);
  }
  // It may be under an unknown keyword, as in #/components/schemas/Order.
  visit(*target, std::move(here), 1 + tokens / 2);
  return target;
}

const json_node* schema_index::resolve(const json_node& from,
                                       std::string_view reference,
                                       const std::string& at) {
  if (report_.stopped())
    return nullptr;
  const auto* base = locate(from).resource;
  const auto [uri, fragment] = split_fragment(reference);
  const auto* target = base->root;
  if (!uri.empty()) {
    const auto found = by_uri_.find(resolve_uri(base->uri, uri));
    if (found == by_uri_.end()) {
      report_.fail(at, "remote_reference",
                   "refers to another document, which is never fetched: copy "
                   "it into $defs with its $id");
      return nullptr;
    }
    target = found->second;
  }
  if (target && fragment.starts_with('/')) {
    target = follow(*target, fragment);
  } else if (target && !fragment.empty()) {
    const auto& anchors = locate(*target).resource->anchors;
    const auto found = anchors.find(fragment);
    target = found == anchors.end() ? nullptr : found->second;
  }
  if (!target)
    report_.fail(at, "unknown_reference",
                 "does not resolve to exactly one part of this schema");
  return target;
}

} // namespace postrider::api
