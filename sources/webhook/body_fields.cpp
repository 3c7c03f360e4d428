#include "sources/webhook/body_fields.hpp"

#include "core/text_encoding.hpp"
#include "sources/webhook/form.hpp"
#include "sources/webhook/header_values.hpp"

#include <algorithm>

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
    const auto members = api::members_of(value);
    const auto found = std::ranges::find(members, take_until(path, '.'),
                                         &api::json_member::key);
    if (found == members.end())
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
