#include "sources/webhook/adyen.hpp"

#include "core/json/json_parts.hpp"
#include "sources/webhook/form.hpp"

#include <algorithm>
#include <array>

namespace postrider::webhook {

namespace {

constexpr std::size_t max_adyen_items = 100;

/// In the order of signing, and as a form names them.
constexpr auto adyen_fields = std::to_array<std::string_view>(
    {"pspReference", "originalReference", "merchantAccountCode",
     "merchantReference", "value", "currency", "eventCode", "success"});

adyen_item item_from(auto value_of, std::string signature) {
  adyen_item out{"", std::move(signature), value_of("eventCode")};
  for (const auto name : adyen_fields)
    out.signed_text.append(value_of(name)).append(":");
  out.signed_text.pop_back();
  return out;
}

class adyen_json_reader {
public:
  std::vector<adyen_item> read(const api::json_value& body) {
    const auto list = member(body, "notificationItems");
    if (list.kind != api::json_kind::array)
      return {};
    const auto entries = api::first_elements(list.text, max_adyen_items + 1);
    if (entries.size() > max_adyen_items)
      return {};
    std::vector<adyen_item> out;
    for (const auto& entry : entries) {
      const auto item = member(entry, "NotificationRequestItem");
      const auto amount = member(item, "amount");
      out.push_back(item_from(
          [&](std::string_view name) {
            const bool in_amount = name == "value" || name == "currency";
            return text(member(in_amount ? amount : item, name));
          },
          text(member(member(item, "additionalData"), "hmacSignature"))));
    }
    if (is_ambiguous_)
      return {};
    return out;
  }

private:
  api::json_value member(const api::json_value& object, std::string_view name) {
    api::json_value out;
    if (object.kind != api::json_kind::object)
      return out;
    api::json_cursor members{object.text};
    while (const auto one = members.next_member())
      if (one->key == name) {
        is_ambiguous_ = is_ambiguous_ || !out.text.empty();
        out = one->value;
      }
    return out;
  }

  static std::string text(const api::json_value& value) {
    if (value.kind == api::json_kind::string)
      return api::unescape(value).value_or(std::string{value.text});
    return value.kind == api::json_kind::null ? "" : std::string{value.text};
  }

  bool is_ambiguous_ = false;
};

std::vector<adyen_item> adyen_form_items(std::string_view body) {
  const auto fields = parse_form(body);
  const auto is_repeated = [&](std::string_view name) {
    return std::ranges::count(*fields, name, &form_field::first) > 1;
  };
  if (!fields || std::ranges::any_of(adyen_fields, is_repeated))
    return {};
  return {
      item_from([&](std::string_view name) { return form_value(body, name); },
                form_value(body, "additionalData.hmacSignature"))};
}

} // namespace

std::vector<adyen_item> adyen_items(const request& in) {
  const auto parsed = api::read_json(in.body);
  const auto* json = std::get_if<api::json_value>(&parsed);
  // The content type is not signed, so it must not choose between two readings.
  if (in.is_form())
    return json ? std::vector<adyen_item>{} : adyen_form_items(in.body);
  return json ? adyen_json_reader{}.read(*json) : std::vector<adyen_item>{};
}

} // namespace postrider::webhook
