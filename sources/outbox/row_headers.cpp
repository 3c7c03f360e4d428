#include "sources/outbox/row_headers.hpp"

#include "core/http/header_text.hpp"
#include "core/http/media_type.hpp"
#include "core/json/json_text.hpp"
#include "core/names.hpp"

#include <algorithm>

namespace postrider::sources {

namespace {

/// Without the fields that are null. Nothing if it is not an object.
std::optional<std::vector<header>> metadata_fields(std::string_view text) {
  std::vector<header> out;
  // PHP encodes an empty map as an array.
  if (text.empty() || text == "null" || text == "[]")
    return out;
  const auto json = api::read_json(text);
  const auto* object = std::get_if<api::json_value>(&json);
  if (!object || object->kind != api::json_kind::object)
    return std::nullopt;
  for (const auto& [name, value] : api::members_of(*object)) {
    const std::string written{value.text};
    if (value.kind == api::json_kind::string)
      out.push_back({name, api::unescape(value).value_or(written)});
    else if (value.kind != api::json_kind::null)
      out.push_back({name, written});
  }
  return out;
}

void add_metadata_field(header field, std::string_view reserved_prefix,
                        std::vector<header>& headers) {
  if (refuse_header({field.name, ""}, reserved_prefix))
    field.name =
        "X-Original-" + percent_encode(field.name, " \"%(),/:;<=>?@[\\]{}");
  if (refuse_header_value(field))
    field.value = header_text(field.value);
  const auto earlier = std::ranges::find_if(headers, [&](const header& one) {
    return same_header_name(one.name, field.name);
  });
  if (earlier == headers.end())
    headers.push_back(std::move(field));
  else if (earlier->value != field.value)
    earlier->value += ", " + field.value;
}

} // namespace

std::string read_row_headers(std::string_view json,
                             std::string_view reserved_prefix,
                             new_event& event) {
  auto fields = metadata_fields(json);
  if (!fields)
    return "the headers must be a JSON object";
  if (fields->size() > most_headers)
    return "the row has more than 50 headers";
  for (auto& field : *fields) {
    if (same_header_name(field.name, "content-type")
        && is_media_type(field.value))
      event.content_type = trim(field.value);
    else if (same_header_name(field.name, "traceparent")
             && is_traceparent(field.value))
      event.traceparent = std::move(field.value);
    else
      add_metadata_field(std::move(field), reserved_prefix, event.headers);
  }
  for (const auto& field : event.headers)
    if (auto error = refuse_header(field, reserved_prefix))
      return *std::move(error);
  return {};
}

std::string row_header(std::string_view json, std::string_view name) {
  for (auto& field : metadata_fields(json).value_or(std::vector<header>{}))
    if (same_header_name(field.name, name))
      return std::move(field.value);
  return {};
}

} // namespace postrider::sources
