#include "store/pg/endpoint_columns.hpp"

#include "core/batch_limits.hpp"
#include "core/endpoint_field_table.hpp"
#include "core/json/json_text.hpp"
#include "store/pg/member_json.hpp"

#include <charconv>

namespace postrider::store {

namespace {

template <class T>
T parse_column(std::string_view text) {
  T value{};
  if constexpr (std::is_same_v<T, std::string>)
    value = text;
  else if constexpr (std::is_same_v<T, bool>)
    value = text == "true";
  else if constexpr (std::is_same_v<T, std::chrono::milliseconds>)
    value = T{parse_column<std::int64_t>(text)};
  else if constexpr (std::is_arithmetic_v<T>)
    std::from_chars(text.data(), text.data() + text.size(), value);
  else if (!text.empty())
    value = parse_column<typename T::value_type>(text);
  return value;
}

bool is_json_object(std::string_view text) {
  return text.starts_with('{')
         && std::holds_alternative<api::json_value>(api::read_json(text));
}

} // namespace

std::string endpoint_columns(std::string_view left_out) {
  std::string sql;
  const auto add = [&]<class T>(const endpoint_field& field, const T&) {
    if (!scalar_field<T>)
      return;
    sql += sql.empty() ? "" : ", ";
    if (field.column == left_out)
      sql += "null::text";
    else
      sql.append("e.").append(field.column) += "::text";
  };
  for_each_endpoint_field(add, endpoint_values{});
  return sql;
}

void read_endpoint_columns(
    endpoint_values& out, const std::function<std::string_view(int)>& text_at) {
  int index = 0;
  const auto read = [&]<class T>(const endpoint_field&, T& value) {
    if constexpr (scalar_field<T>)
      value = parse_column<T>(text_at(index++));
  };
  for_each_endpoint_field(read, out);
  // These are copied into responses as JSON, and SQL can store any text.
  if (!out.target.empty()) {
    const auto members = parse_members(out.target);
    out.target = members.empty() ? "" : format_members(members);
  }
  const auto batch = parse_batch(out.batch);
  out.batch = batch ? format_batch(*batch) : "";
  if (!is_json_object(out.filter))
    out.filter.clear();
  // Clearing it would send raw payloads.
  if (!out.request_template.empty() && !is_json_object(out.request_template))
    out.request_template = R"({"invalid_json":true})";
}

} // namespace postrider::store
