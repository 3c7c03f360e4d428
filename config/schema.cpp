#include "config/schema.hpp"

#include "config/keys.hpp"
#include "config/render.hpp"
#include "config/resources/resource.hpp"
#include "config/size.hpp"
#include "core/portal/setting_values.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <cctype>

namespace postrider::config {

namespace {

using json = nlohmann::ordered_json;

// Leaves the spelling of units to the loader.
constexpr auto duration_pattern = "^( *([0-9.]+ *[A-Za-z]+ *)+|0)$";

json text(const char* pattern = nullptr) {
  json out{{"type", "string"}};
  if (pattern)
    out["pattern"] = pattern;
  return out;
}

json describe(const text_field& from) {
  auto out = text();
  out["default"] = *from.to;
  return out;
}
json describe(const choice_field& from) {
  // The enum is for completion in editors; the pattern allows any case.
  std::string any_case;
  for (const auto& word : from.words) {
    any_case += any_case.empty() ? "^(" : "|";
    for (const char c : word)
      any_case += {'[', c, static_cast<char>(std::toupper(c)), ']'};
  }
  return {{"anyOf", json::array({json{{"enum", from.words}},
                                 text((any_case + ")$").c_str())})},
          {"default", *from.to}};
}
json describe(const flag_field& from) {
  return {{"type", "boolean"}, {"default", *from.to}};
}
json describe(const count_field& from) {
  return {{"type", "integer"},
          {"minimum", from.low},
          {"maximum", from.high},
          {"default", *from.to}};
}
json describe(const size_field& from) {
  auto out = text("^[0-9]+ *([KMGkmg][iI])?[Bb]$");
  out["default"] = render_size(*from.to);
  return out;
}
json describe(const duration_field& from) {
  auto out = text(duration_pattern);
  out["default"] = render_duration(*from.to);
  return out;
}
json describe(const number_field& from) {
  return {{"type", "number"},
          {"minimum", from.low},
          {"maximum", from.high},
          {"default", *from.to}};
}
json describe(const durations_field& from) {
  auto waits = json::array();
  for (const auto& one : *from.to)
    waits.push_back(render_duration(one));
  return {{"type", "array"},
          {"items", text(duration_pattern)},
          {"minItems", 1},
          {"maxItems", from.most},
          {"default", waits}};
}
json describe(const listen_field& from) {
  const std::string address = R"(^([0-9.]+|\[[0-9a-fA-F:.]+\]):[0-9]{1,5}$)";
  auto out = text(((from.may_be_empty ? "^$|" : "") + address).c_str());
  out["default"] = to_string(*from.to);
  return out;
}
json describe(const networks_field& from) {
  return {{"type", "array"},
          {"items", text("^[0-9a-fA-F:.]+(/[0-9]{1,3})?$")},
          {"default", *from.to}};
}
json describe(const origins_field& from) {
  return {{"type", "array"},
          {"items", text("^ *[Hh][Tt][Tt][Pp][Ss]?://[^/?#]+/? *$")},
          {"maxItems", portal::max_frame_origins},
          {"default", *from.to}};
}
json describe(const hosts_field& from) {
  return {{"type", json::array({"array", "string"})},
          {"items", text()},
          {"default", *from.to}};
}
json describe(const ports_field& from) {
  return {{"type", "array"},
          {"items", {{"type", "integer"}, {"minimum", 1}, {"maximum", 65'535}}},
          {"default", *from.to}};
}
json describe(const secret_field&) {
  return text();
}

std::string description(const key& one) {
  auto out = one.comment;
  std::replace(out.begin(), out.end(), '\n', ' ');
  return out
         + (one.when == applies::on_reload ? " Applied on reload."
                                           : " Applied on restart.");
}

void add(const key& one, json& section) {
  auto& into = section["properties"];
  auto made =
      std::visit([](const auto& from) { return describe(from); }, one.where);
  made["description"] = description(one);
  const auto* secret = std::get_if<secret_field>(&one.where);
  if (!secret) {
    into[one.name] = std::move(made);
    return;
  }
  const auto twin = one.name + "_file";
  into[twin] = text();
  into[twin]["description"] =
      (secret->binary_limit != 0
           ? ""
           : "File containing the secret, or credential:NAME. ")
      + description(one);
  if (secret->file_only)
    return;
  into[one.name] = std::move(made);
  section["allOf"].push_back({{"not", {{"required", {one.name, twin}}}}});
}

} // namespace

std::string json_schema() {
  config defaults;
  json out{{"$schema", "https://json-schema.org/draft/2020-12/schema"},
           {"title", "Postrider configuration"},
           {"type", "object"},
           {"additionalProperties", false},
           {"properties",
            {{"include",
              {{"description", "Files to include, relative to this one; they "
                               "override it, in name order."},
               {"type", "array"},
               {"items", {{"type", "string"}, {"minLength", 1}}}}}}}};
  for (const auto& one : keys_of(defaults)) {
    auto& section = out["properties"][one.section];
    if (section.is_null())
      section = {{"type", "object"}, {"additionalProperties", false}};
    add(one, section);
  }
  for (const auto kind : resource_kind_names)
    out["properties"][std::string{kind}] = {
        {"description", "Declared resources; postrider check-config validates "
                        "their keys."},
        {"type", "array"},
        {"items", {{"type", "object"}}}};
  return out.dump(2) + "\n";
}

} // namespace postrider::config
