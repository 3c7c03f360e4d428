#include "api/svix/openapi_import.hpp"

#include "api/common/names.hpp"

#include <nlohmann/json.hpp>
#include <stdexcept>
#include <vector>

namespace postrider::api::svix {

namespace {

using nlohmann::json;

constexpr std::size_t max_webhooks = 1'000;
constexpr std::size_t max_output = 16 << 20;
constexpr std::size_t max_examples = 1 << 20;
constexpr int max_nesting = 128;
constexpr std::string_view components_prefix = "#/components/schemas/";

/// Null if `object` has no such member or is not an object.
const json& child(const json& object, std::string_view name) {
  static const json absent;
  const auto found = object.find(name);
  return found == object.end() ? absent : *found;
}

/// Follows the `$ref`s of a path item, request body or example.
const json& dereference(const json& document, const json& start) {
  const auto* at = &start;
  for (int hops = 0; child(*at, "$ref").is_string(); ++hops) {
    const auto target = at->at("$ref").get<std::string>();
    if (hops == 8 || !target.starts_with("#/"))
      throw std::invalid_argument{"has a remote or circular $ref"};
    at = &document.at(json::json_pointer{target.substr(1)});
  }
  return *at;
}

/// Rewrites OpenAPI's dialect as JSON Schema and lists the components in use.
void translate_schema(json& schema, std::vector<std::string>& used) {
  if (schema.is_array())
    for (auto& one : schema)
      translate_schema(one, used);
  if (!schema.is_object())
    return;
  if (const auto target = schema.value("$ref", "");
      target.starts_with(components_prefix)) {
    const auto path = target.substr(components_prefix.size());
    used.push_back(path.substr(0, path.find('/')));
    schema["$ref"] = "#/definitions/" + path;
  }
  if (child(schema, "nullable") == true && child(schema, "type").is_string())
    schema["type"] = json::array({schema["type"], "null"});
  if (schema.contains("example"))
    schema.emplace("examples", json::array({schema["example"]}));
  for (const auto* name :
       {"nullable", "example", "discriminator", "xml", "externalDocs"})
    schema.erase(name);
  for (const auto* name : {"properties", "patternProperties",
                           "dependentSchemas", "definitions", "$defs"})
    if (schema.contains(name))
      for (auto& one : schema[name])
        translate_schema(one, used);
  for (const auto* name : {"items", "prefixItems", "additionalItems",
                           "contains", "additionalProperties", "propertyNames",
                           "unevaluatedItems", "unevaluatedProperties", "allOf",
                           "anyOf", "oneOf", "not", "if", "then", "else"})
    if (schema.contains(name))
      translate_schema(schema[name], used);
}

json standalone_schema(const json& document, const json& content) {
  const auto& given = content.at("schema");
  auto schema = given.size() == 1 ? dereference(document, given) : given;
  std::vector<std::string> used;
  translate_schema(schema, used);
  while (!used.empty()) {
    const auto name = std::move(used.back());
    used.pop_back();
    auto& copy = schema["definitions"][name];
    if (copy.is_null()) {
      copy = document.at("components").at("schemas").at(name);
      translate_schema(copy, used);
    }
  }
  if (content.contains("example"))
    schema["examples"] = json::array({content["example"]});
  std::size_t bytes = 0;
  for (const auto& example : child(content, "examples")) {
    const auto& value = dereference(document, example).at("value");
    bytes += value.dump().size();
    if (bytes > max_examples)
      throw std::invalid_argument{"has more than 1 MiB of examples"};
    schema["examples"].push_back(value);
  }
  return schema;
}

json event_type_of(const json& document, const std::string& key,
                   const json& webhook) {
  const auto& post = dereference(document, webhook).at("post");
  const auto& body = dereference(document, child(post, "requestBody"));
  // A key such as `order-paid` or `/orders` yields to the operationId.
  json out{
      {"name", is_event_type(key) && is_plain_type(key)
                   ? key
                   : post.value("operationId", key)},
      {"description", post.value("description", post.value("summary", ""))},
      {"deprecated", post.value("deprecated", false)},
      {"groupName", child(post, "x-svix-group-name")},
      {"featureFlag", child(post, "x-svix-feature-flag")},
      {"featureFlags", child(post, "x-svix-feature-flags")}};
  const auto& content = child(child(body, "content"), "application/json");
  if (content.contains("schema"))
    out["schemas"]["1"] = standalone_schema(document, content);
  return out;
}

void limit_nesting(const json& value, int depth) {
  if (depth > max_nesting)
    throw std::invalid_argument{"is nested more than 128 levels deep"};
  if (value.is_structured())
    for (const auto& one : value)
      limit_nesting(one, depth + 1);
}

} // namespace

std::map<std::string, std::string> webhooks_of(std::string_view text,
                                               faults& found) {
  std::map<std::string, std::string> out;
  std::string at = "/spec";
  std::size_t bytes = 0;
  try {
    const auto document = json::parse(text);
    limit_nesting(document, 0);
    for (const auto* section : {"webhooks", "x-webhooks"})
      for (const auto& one : child(document, section).items()) {
        at = pointer_to(pointer_to("/spec", section), one.key());
        const auto type = event_type_of(document, one.key(), one.value());
        const auto [place, fresh] =
            out.emplace(type.at("name").get<std::string>(), type.dump());
        if (!fresh)
          throw std::invalid_argument{"has the name of another webhook"};
        bytes += place->second.size();
        if (out.size() > max_webhooks || bytes > max_output)
          throw std::invalid_argument{
              "exceeds 1,000 webhooks or 16 MiB of schemas"};
      }
    if (out.empty())
      throw std::invalid_argument{"has no webhooks or x-webhooks"};
  } catch (const std::invalid_argument& error) {
    found.add(at, "bad_spec", error.what());
  } catch (const json::exception& error) {
    const std::string what = error.what(); // "[json.exception.…] message"
    found.add(at, "bad_spec",
              "is not valid OpenAPI:" + what.substr(what.find(']') + 1, 200));
  }
  return out;
}

} // namespace postrider::api::svix
