#include "sources/webhook/form.hpp"

#include "core/ascii.hpp"
#include "sources/webhook/header_values.hpp"

namespace postrider::webhook {

namespace {

std::string decode_form_text(std::string_view text) {
  std::string out;
  out.reserve(text.size());
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] == '%' && text.size() - i >= 3 && hex_value(text[i + 1]) >= 0
        && hex_value(text[i + 2]) >= 0) {
      out += static_cast<char>(hex_value(text[i + 1]) * 16
                               + hex_value(text[i + 2]));
      i += 2;
    } else {
      out += text[i] == '+' ? ' ' : text[i];
    }
  }
  return out;
}

} // namespace

std::optional<std::vector<form_field>> parse_form(std::string_view text) {
  std::vector<form_field> out;
  while (!text.empty()) {
    auto field = take_until(text, '&');
    if (field.empty())
      continue;
    if (out.size() == max_form_fields)
      return std::nullopt;
    const auto name = take_until(field, '=');
    out.emplace_back(decode_form_text(name), decode_form_text(field));
  }
  return out;
}

std::string form_value(std::string_view text, std::string_view name) {
  while (!text.empty()) {
    auto field = take_until(text, '&');
    if (!field.empty() && decode_form_text(take_until(field, '=')) == name)
      return decode_form_text(field);
  }
  return {};
}

} // namespace postrider::webhook
