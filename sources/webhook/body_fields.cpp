#include "sources/webhook/body_fields.hpp"

#include "core/json/json_parts.hpp"
#include "core/text_encoding.hpp"
#include "sources/webhook/form.hpp"
#include "sources/webhook/header_values.hpp"

namespace postrider::webhook {

std::string body_fields::get(std::string_view path) {
  using api::json_kind;
  if (!json_) {
    const auto read = api::read_json(without_bom(body_));
    const auto* value = std::get_if<api::json_value>(&read);
    json_ = value ? *value : api::json_value{};
  }
  auto value = *json_;
  if (value.kind != json_kind::object)
    return is_form_ ? form_value(body_, path) : "";
  while (!path.empty()) {
    if (value.kind != json_kind::object)
      return {};
    const auto name = take_until(path, '.');
    api::json_cursor members{value.text};
    auto found = members.next_member();
    while (found && found->key != name)
      found = members.next_member();
    if (!found)
      return {};
    value = found->value;
  }
  if (value.kind == json_kind::string)
    return api::unescape(value).value_or(std::string{value.text});
  return value.kind == json_kind::number ? std::string{value.text} : "";
}

std::string
body_fields::first_of(std::initializer_list<std::string_view> paths) {
  for (const auto path : paths)
    if (auto value = get(path); !value.empty())
      return value;
  return {};
}

} // namespace postrider::webhook
