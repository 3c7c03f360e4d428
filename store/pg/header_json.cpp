#include "store/pg/header_json.hpp"

#include "core/json/json_text.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

namespace postrider::store {

namespace {

std::optional<std::vector<api::json_value>> entries_of(std::string_view json) {
  const auto read = api::read_json(json);
  const auto* array = std::get_if<api::json_value>(&read);
  if (!array || array->kind != api::json_kind::array)
    return std::nullopt;
  return api::elements_of(*array);
}

std::optional<header> read_one(const api::json_value& entry,
                               std::vector<std::string>* unquoted = nullptr) {
  if (entry.kind != api::json_kind::object)
    return std::nullopt;
  std::optional<std::string> name;
  std::optional<std::string> value;
  bool is_unquoted = false;
  for (const auto& [key, field] : api::members_of(entry)) {
    is_unquoted = is_unquoted || key == "unquoted";
    if (field.kind == api::json_kind::string
        && (key == "name" || key == "value"))
      (key == "name" ? name : value) = api::unescape(field);
  }
  if (!name || !value)
    return std::nullopt;
  header found{*std::move(name), *std::move(value)};
  if (refuse_header(found))
    return std::nullopt;
  if (unquoted && is_unquoted)
    unquoted->push_back(found.name);
  return found;
}

} // namespace

std::string format_headers(std::span<const header> headers,
                           std::span<const std::string> unquoted) {
  auto out = nlohmann::json::array();
  for (const auto& [name, value] : headers) {
    out.push_back({{"name", name}, {"value", value}});
    if (std::ranges::find(unquoted, name) != unquoted.end())
      out.back()["unquoted"] = true;
  }
  // Values are ASCII by rule; anything else would be refused when read.
  return out.dump(-1, ' ', true, nlohmann::json::error_handler_t::replace);
}

std::vector<header> parse_headers(std::string_view json) {
  std::vector<header> out;
  const auto entries = entries_of(json);
  if (!entries)
    return out;
  for (const auto& entry : *entries)
    if (auto one = read_one(entry))
      out.push_back(*std::move(one));
  return out;
}

std::optional<std::vector<header>>
parse_whole_headers(std::string_view json, std::vector<std::string>* unquoted) {
  const auto entries = entries_of(json);
  if (!entries)
    return std::nullopt;
  std::vector<header> out;
  for (const auto& entry : *entries) {
    auto one = read_one(entry, unquoted);
    if (!one)
      return std::nullopt;
    out.push_back(*std::move(one));
  }
  return out;
}

} // namespace postrider::store
