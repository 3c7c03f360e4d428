#include "sources/queue/sns_envelope.hpp"

#include "core/crypto/base64.hpp"
#include "core/json/json_pointer.hpp"

namespace postrider::sources {

namespace {

std::optional<std::string> string_at(const api::json_value& object,
                                     std::string_view pointer) {
  const auto value = value_at_pointer(object, pointer);
  return value.kind == api::json_kind::string ? api::unescape(value)
                                              : std::nullopt;
}

std::string attribute_value(const api::json_value& attribute) {
  auto value = string_at(attribute, "/Value").value_or("");
  if (string_at(attribute, "/Type").value_or("").starts_with("Binary"))
    return decode_base64(value).value_or("");
  return value;
}

} // namespace

std::optional<sns_envelope> read_sns_envelope(std::string_view body) {
  const auto parsed = api::read_json(body);
  const auto* json = std::get_if<api::json_value>(&parsed);
  if (!json)
    return std::nullopt;
  auto type = string_at(*json, "/Type");
  auto topic = string_at(*json, "/TopicArn");
  auto message = string_at(*json, "/Message");
  if (!type || !topic || !message)
    return std::nullopt;
  sns_envelope out{*std::move(type), *std::move(message), {}};
  out.fields.properties = {
      {"topic_arn", *std::move(topic)},
      {"subject", string_at(*json, "/Subject").value_or("")}};
  if (auto id = string_at(*json, "/MessageId"))
    out.fields.properties.push_back({"message_id", *std::move(id)});
  if (const auto attributes = value_at_pointer(*json, "/MessageAttributes");
      attributes.kind == api::json_kind::object)
    for (auto& [name, attribute] : api::members_of(attributes))
      out.fields.headers.push_back(
          {std::move(name), attribute_value(attribute)});
  return out;
}

} // namespace postrider::sources
