#include "cli/import/file_columns.hpp"

#include "config/nearest.hpp"
#include "core/endpoint_field_table.hpp"
#include "core/json/json_writer.hpp"
#include "core/text/text_decoder.hpp"
#include "core/text_encoding.hpp"

namespace postrider::app {

namespace {

using json_by_name = std::map<std::string, std::string>;

constexpr std::pair<const char*, const char*> column_aliases[] = {
    {"tenant_id", "tenant"},      {"app_id", "tenant"},
    {"endpoint_id", "id"},        {"endpoint_url", "url"},
    {"webhook_url", "url"},       {"target_url", "url"},
    {"callback_url", "url"},      {"events", "types"},
    {"event_types", "types"},     {"filter_types", "types"},
    {"signing_secret", "secret"}, {"status", "state"},
    {"enabled", "state"},         {"active", "state"},
    {"is_enabled", "state"},      {"is_active", "state"},
    {"is_disabled", "disabled"},  {"is_deleted", "deleted"}};

std::string column_key(std::string_view name) {
  auto key = fold_case(trim_pasted(name));
  std::erase_if(key, [](char c) { return c == ' ' || c == '_' || c == '-'; });
  return key;
}

template <class T>
cell_type cell_type_of(const endpoint_field& field) {
  if constexpr (std::is_same_v<T, bool>)
    return cell_type::flag;
  else if constexpr (std::is_same_v<T, std::vector<std::string>>)
    return cell_type::list;
  else if constexpr (std::is_same_v<T, std::vector<header>>)
    return cell_type::headers;
  else if constexpr (!std::is_same_v<T, std::string>)
    return cell_type::number;
  else if (field.is_object())
    return cell_type::object;
  else if (field.kind == text_kind::plain)
    return cell_type::free_text;
  else
    return cell_type::text_or_json;
}

std::string joined_object(const json_by_name& members) {
  api::json_writer out;
  out.begin_object();
  for (const auto& [name, json] : members)
    out.key(name).raw(json);
  return out.end_object().take();
}

/// False if the name already has another value.
bool set_once(json_by_name& members, const std::string& name,
              const std::string& json) {
  auto& value = members.try_emplace(name, "null").first->second;
  if (value == "null")
    value = json;
  return json == "null" || json == value;
}

} // namespace

file_columns::file_columns() {
  const auto add = [&](std::string_view name, cell_type type) {
    built_in_[column_key(name)] = {std::string{name}, type};
  };
  for_each_endpoint_field(
      [&]<class T>(const endpoint_field& field, const std::optional<T>&) {
        add(field.name, cell_type_of<T>(field));
      },
      endpoint_fields{});
  for (const auto* name : {"tenant", "id", "uid"})
    add(name, cell_type::id);
  for (const auto* name : {"auth", "client_certificate", "metadata"})
    add(name, cell_type::object);
  add("secret", cell_type::text);
  add("channels", cell_type::list);
  add("state", cell_type::state);
  add("deleted", cell_type::flag);
  built_in_["deletedat"] = {"deleted", cell_type::time_is_set};
  built_in_["disabled"] = {"state", cell_type::disabled_flag};
  for (const auto& [alias, name] : column_aliases)
    built_in_[column_key(alias)] = built_in_.at(name);
  ignore("created_at");
  ignore("updated_at");
}

bool file_columns::rename(std::string_view column, std::string_view field) {
  const auto found = built_in(field);
  if (found)
    renamed_[column_key(column)] = *found;
  return found.has_value();
}

void file_columns::ignore(std::string_view column) {
  renamed_[column_key(column)] = {};
}

void file_columns::set_default(const std::string& field,
                               const std::string& value) {
  if (!value.empty())
    defaults_[field] = cell_json({field, row_field::form::text, value},
                                 built_in_.at(field).type);
}

std::optional<file_columns::meaning>
file_columns::built_in(std::string_view column) const {
  const auto dot = column.find('.');
  const auto found = built_in_.find(column_key(column.substr(0, dot)));
  if (found == built_in_.end())
    return std::nullopt;
  const auto& whole = found->second;
  if (dot == column.npos)
    return whole;
  if (whole.type != cell_type::object && whole.type != cell_type::headers)
    return std::nullopt;
  const std::string part{trim_pasted(column.substr(dot + 1))};
  const bool keeps_case = whole.field == "headers" || whole.field == "metadata";
  return meaning{whole.field, cell_type::text,
                 keeps_case ? part : fold_case(part)};
}

std::optional<file_columns::meaning>
file_columns::find(std::string_view column) const {
  const auto found = renamed_.find(column_key(column));
  return found == renamed_.end() ? built_in(column) : found->second;
}

bool file_columns::is_url(std::string_view column) const {
  const auto found = find(column);
  return found && found->field == "url";
}

std::string file_columns::suggestion(std::string_view column) const {
  std::vector<std::string> names;
  names.reserve(built_in_.size());
  for (const auto& entry : built_in_)
    names.push_back(entry.second.field);
  return config::did_you_mean(fold_case(column), names);
}

converted_row
file_columns::convert(const std::vector<row_field>& fields) const {
  converted_row out;
  json_by_name members;
  std::map<std::string, json_by_name> parts;
  for (const auto& field : fields) {
    const auto column = find(field.name);
    if (!column && field.kind != row_field::form::null)
      out.unknown_columns.push_back(field.name);
    if (!column || column->field.empty())
      continue;
    if (column->field == "headers")
      out.only_headers.push_back(column->part);
    try {
      const auto json = cell_json(field, column->type);
      if (!(column->part.empty() || json == "null"
                ? set_once(members, column->field, json)
                : set_once(parts[column->field], column->part, json)))
        throw bad_cell{"contradicts another column for " + column->field};
    } catch (const bad_cell& cause) {
      out.errors.push_back(field.name + ": " + cause.what());
    }
  }
  if (std::ranges::count(out.only_headers, "") > 0) // a column has them all
    out.only_headers.clear();
  for (const auto& [name, object] : parts)
    if (!set_once(members, name, joined_object(object)))
      out.errors.push_back(name + ": is given both whole and in parts");
  for (const auto& [name, json] : defaults_)
    set_once(members, name, json);
  if (const auto deleted = members.extract("deleted");
      deleted && deleted.mapped() != "null" && deleted.mapped() != "false")
    out.errors.emplace_back("the row is marked as deleted");
  out.endpoint = joined_object(members);
  return out;
}

} // namespace postrider::app
