#include "core/template/header_values.hpp"

#include "core/attempt.hpp"
#include "core/http/header_names.hpp"
#include "core/json/json_text.hpp"
#include "core/json/json_writer.hpp"

#include <algorithm>

namespace postrider::templates {

namespace {

/// Without null fields. Anything but an object has none.
std::vector<api::json_member> present_fields(std::string_view json) {
  const auto parsed = api::read_json(json);
  const auto* value = std::get_if<api::json_value>(&parsed);
  if (!value || value->kind != api::json_kind::object)
    return {};
  auto out = members_of(*value);
  std::erase_if(out, [](const api::json_member& field) {
    return field.value.kind == api::json_kind::null;
  });
  return out;
}

std::string unquoted_scalar(std::string_view json) {
  return json.starts_with('"')
             ? api::unescape({api::json_kind::string, json}).value_or("")
             : std::string{json};
}

} // namespace

std::vector<header> headers_of(std::string_view json) {
  std::vector<header> out;
  for (const auto& part : present_fields(json))
    if (part.key == "headers")
      for (const auto& [name, value] : present_fields(part.value.text))
        out.push_back({name, unquoted_scalar(value.text)});
  return out;
}

std::string with_headers(std::string_view json,
                         const std::vector<header>& headers) {
  api::json_writer out;
  out.begin_object();
  if (!headers.empty()) {
    out.key("headers").begin_object();
    for (const auto& [name, value] : headers)
      out.key(name).string(value);
    out.end_object();
  }
  for (const auto& [name, value] : present_fields(json))
    if (name != "headers"
        && (name != "set" || (value.text != "{}" && value.text != "[]")))
      out.key(name).raw(value.text);
  const auto text = out.end_object().take();
  return text == "{}" ? "" : text;
}

std::vector<std::string> fixed_text(const text_pattern& value) {
  std::vector<std::string> out{value.tail};
  for (const auto& [literal, next] : value.parts) {
    out.push_back(literal);
    out.push_back(unquoted_scalar(next.fallback));
  }
  std::erase_if(out, [](const std::string& text) {
    return text.find_first_not_of(" -_.:/,") == std::string::npos;
  });
  return out;
}

bool has_fixed_text(const header& field) {
  const auto parsed = parse_text(field.value);
  const auto* value = std::get_if<text_pattern>(&parsed);
  return !value || !fixed_text(*value).empty();
}

bool holds_credential(const header& field) {
  return is_secret_header(field.name) && has_fixed_text(field);
}

bool holds_credential(const element& field) {
  return is_secret_header(field.name) && !fixed_text(field.text).empty();
}

std::string mask_credentials(std::string_view json) {
  auto headers = headers_of(json);
  for (auto& field : headers)
    if (holds_credential(field))
      field.value = masked_value;
  return headers.empty() ? std::string{json} : with_headers(json, headers);
}

std::optional<std::string> restore_credentials(std::string_view json,
                                               std::string_view original) {
  auto headers = headers_of(json);
  const auto known = headers_of(original);
  for (auto& [name, value] : headers) {
    if (value != masked_value || !is_secret_header(name))
      continue;
    const auto kept = find_header(known, name);
    if (!kept || !holds_credential({name, std::string{*kept}}))
      return std::nullopt;
    value = *kept;
  }
  return headers.empty() ? std::string{json} : with_headers(json, headers);
}

} // namespace postrider::templates
