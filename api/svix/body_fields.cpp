#include "api/svix/body_fields.hpp"

#include "api/common/names.hpp"

#include <algorithm>
#include <cmath>

namespace postrider::api::svix {

namespace {

bool is_empty(const json_value& value) {
  switch (value.kind) {
  case json_kind::null:
    return true;
  case json_kind::object:
    return members_of(value).empty();
  case json_kind::array:
    return elements_of(value).empty();
  default:
    return false;
  }
}

} // namespace

bool sets_field(const object_reader& body, std::string_view name,
                body_use use) {
  return use != body_use::change || body.find(name);
}

void refuse_unkept(object_reader& body,
                   std::initializer_list<std::string_view> names) {
  for (const auto name : names)
    if (const auto* value = body.find(name); value && !is_empty(*value))
      body.fail(name, "not_kept", "is not supported by Postrider: omit it");
}

const json_value* object_field(object_reader& body, std::string_view name) {
  const auto* value = body.present(name);
  if (!value || value->kind == json_kind::object)
    return value;
  if (!is_empty(*value)) // PHP encodes an empty map as an array
    body.wrong_type(name, "an object");
  return nullptr;
}

std::vector<std::string> read_strings(object_reader& body,
                                      std::string_view name, faults& found) {
  std::vector<std::string> out;
  const auto* value = body.present(name);
  if (!value)
    return out;
  if (value->kind != json_kind::array) {
    body.wrong_type(name, "an array of strings");
    return out;
  }
  for (const auto& element : elements_of(*value)) {
    if (out.size() == 100) {
      body.fail(name, "out_of_range", "must contain at most 100 items");
      break;
    }
    const auto pointer = pointer_to(body.at(name), std::to_string(out.size()));
    out.push_back(plain_text(element, 256, pointer, found).value_or(""));
  }
  return out;
}

std::optional<std::vector<std::string>>
read_type_list(object_reader& body, std::string_view name, faults& found) {
  const auto errors_before = found.count();
  auto types = read_strings(body, name, found);
  if (!body.present(name) || found.count() > errors_before)
    return std::nullopt;
  if (types.empty())
    body.fail(name, "out_of_range",
              "must contain 1 to 100 event types, or be null for all types");
  for (std::size_t i = 0; i < types.size(); ++i)
    if (!is_type_pattern(types[i]))
      found.add(pointer_to(body.at(name), std::to_string(i)), "bad_type",
                event_type_rule);
  std::ranges::sort(types);
  return types;
}

std::string read_type_name(object_reader& body, std::string_view name) {
  body.require(name);
  const auto type = body.token(name);
  if (type && !is_event_type(*type))
    body.fail(name, "bad_type", event_type_rule);
  return type.value_or("");
}

std::optional<std::string> read_metadata(object_reader& body, body_use use,
                                         faults& found) {
  constexpr std::size_t max_bytes = 16 * 1024;
  if (!sets_field(body, "metadata", use))
    return std::nullopt;
  const auto* object = object_field(body, "metadata");
  if (!object)
    return "{}";
  if (object->text.size() > max_bytes) {
    body.fail("metadata", "too_long", "must be at most 16 KiB");
    return std::nullopt;
  }
  json_writer out;
  out.begin_object();
  for (const auto& [key, value] : members_of(*object)) {
    const auto pointer = pointer_to(body.at("metadata"), key);
    if (key.find('\0') != std::string::npos)
      found.add(pointer, "bad_text", "has a NUL character in its name");
    out.key(key).string(
        plain_text(value, max_bytes, pointer, found).value_or(""));
  }
  return out.end_object().take();
}

rate_draft read_rate(object_reader& body, body_use use, int highest) {
  if (!sets_field(body, "throttleRate", use)
      && !sets_field(body, "rateLimit", use))
    return {};
  const auto former = body.whole("rateLimit", 1, highest);
  const auto rate =
      body.whole("throttleRate", 1, highest).value_or(former.value_or(0));
  rate_draft out{rate, std::nullopt};
  if (const auto* fetched = body.present("updatedAt");
      fetched && fetched->kind == json_kind::string
      && former.value_or(rate) != rate)
    out.disagrees_as_of = parse_rfc3339(unescape(*fetched).value_or(""));
  return out;
}

std::optional<double>
rate_draft::changed_from(std::optional<double> stored) const {
  return stored && value == std::ceil(*stored) ? std::nullopt : value;
}

std::optional<problem> rate_draft::contradiction(std::optional<double> stored,
                                                 time_ms updated_at) const {
  if (disagrees_as_of != updated_at || changed_from(stored))
    return std::nullopt;
  return invalid_field("/rateLimit", "not_together",
                       "contradicts throttleRate: send only one of them");
}

std::optional<signing_key> parse_secret(const std::string& text) {
  if (auto key = signing_key::from_plain(text); key && key->bytes() != text
                                                && key->bytes().size() > 64
                                                && key->bytes().size() <= 75)
    return key;
  return signing_key::parse(text.starts_with("whsec_") ? text
                                                       : "whsec_" + text);
}

} // namespace postrider::api::svix
