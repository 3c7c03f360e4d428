#include "sources/webhook/identity.hpp"

#include "core/crypto/base64.hpp"
#include "core/crypto/signature.hpp"
#include "core/json/json_parts.hpp"
#include "core/text_encoding.hpp"
#include "sources/webhook/adyen.hpp"
#include "sources/webhook/body_fields.hpp"
#include "sources/webhook/described_signature.hpp"

#include <algorithm>
#include <utility>

namespace postrider::webhook {

namespace {

identity from_headers(const request& in, std::string_view id,
                      std::string_view type) {
  return {std::string{in.find(id)}, std::string{in.find(type)}};
}

identity identify_gitlab(const request& in) {
  auto out = from_headers(in, "webhook-id", "x-gitlab-event");
  std::ranges::transform(out.type, out.type.begin(), ascii_lower);
  if (out.id.empty())
    out.id = in.find("idempotency-key");
  // Webhooks that trigger each other share this UUID.
  if (const auto shared = in.find("x-gitlab-event-uuid");
      out.id.empty() && !shared.empty())
    out.id = std::string{shared} + ':' + encode_hex(sha256(in.body));
  return out;
}

identity identify_slack(body_fields& body) {
  if (const auto payload = body.get("payload"); !payload.empty()) {
    body_fields interaction{payload, false};
    return {interaction.get("trigger_id"), interaction.get("type")};
  }
  if (!body.get("command").empty())
    return {body.get("trigger_id"), "slash_command"};
  return {body.get("event_id"), body.first_of({"event.type", "type"})};
}

identity identify_shopify(const request& in) {
  if (!in.find("x-shopify-hmac-sha256").empty())
    return from_headers(in, "x-shopify-webhook-id", "x-shopify-topic");
  auto out = from_headers(in, "shopify-webhook-id", "shopify-topic");
  if (const auto action = in.find("shopify-action"); !action.empty())
    out.type.append("/").append(action);
  std::ranges::transform(out.type, out.type.begin(), ascii_lower);
  return out;
}

std::string twilio_status(body_fields& body) {
  for (const auto& [field, prefix] : {std::pair{"MessageStatus", "message."},
                                      {"SmsStatus", "message."},
                                      {"RecordingStatus", "recording."},
                                      {"CallStatus", "call."}})
    if (const auto status = body.get(field); !status.empty())
      return prefix + status;
  return {};
}

std::string content_id(std::string_view content) {
  return encode_hex(sha256(content));
}

/// Event Streams sends a list of CloudEvents, usually of one.
std::optional<identity> identify_event_stream(const request& in) {
  const auto parsed = api::read_json(without_bom(in.body));
  const auto* list = std::get_if<api::json_value>(&parsed);
  if (!list || list->kind != api::json_kind::array)
    return std::nullopt;
  api::json_cursor events{list->text};
  std::size_t count = 0;
  std::optional<identity> out;
  std::string ids;
  while (const auto event = events.next_element()) {
    ++count;
    body_fields fields{event->text, false};
    identity one{fields.get("id"), fields.get("type"), std::string{untyped}};
    if (one.id.empty() || fields.get("specversion").empty())
      return std::nullopt;
    ids += sha256(one.id);
    if (out && out->type != one.type)
      one.type = "batch";
    out = std::move(one);
  }
  if (out && count > 1)
    out->id = content_id(ids);
  return out;
}

identity identify_twilio(const request& in, body_fields& body) {
  if (auto streamed = identify_event_stream(in))
    return *std::move(streamed);
  identity out{std::string{in.find("i-twilio-idempotency-token")},
               body.first_of({"EventType", "type"})};
  // WhatsApp's receipts have both, such as `read` and `READ`.
  if (out.type.empty() || !body.get("MessageStatus").empty())
    out.former_type = std::exchange(out.type, twilio_status(body));
  return out;
}

identity identify_adyen(const request& in, body_fields& body) {
  if (!in.find("hmacsignature").empty())
    return {content_id(in.body), body.first_of({"type", "eventType"})};
  // The other fields can differ between duplicates.
  const auto items = adyen_items(in);
  std::string signed_texts;
  for (const auto& item : items)
    signed_texts += sha256(item.signed_text);
  return {content_id(signed_texts), items.empty() ? "" : items[0].event_code};
}

/// An app gets a list of events, each with a count of attempts. A workflow
/// sends one object, which has no id.
identity identify_hubspot(const request& in) {
  const auto parsed = api::read_json(in.body);
  const auto* list = std::get_if<api::json_value>(&parsed);
  if (!list || list->kind != api::json_kind::array)
    return {};
  std::string content;
  api::json_cursor events{list->text};
  while (const auto event = events.next_element()) {
    if (event->kind != api::json_kind::object)
      continue;
    api::json_cursor members{event->text};
    while (const auto one = members.next_member())
      if (one->key != "attemptNumber")
        content.append(one->key).append(":").append(one->value.text) += '\n';
  }
  return {content_id(content), "batch"};
}

std::string common_type(body_fields& body) {
  return body.first_of({"type", "event_type", "eventType", "event"});
}

identity identify_by_provider(provider from, const request& in,
                              body_fields& body) {
  switch (from) {
  case provider::github:
    return from_headers(in, "x-github-delivery", "x-github-event");
  case provider::gitlab:
    return identify_gitlab(in);
  case provider::stripe:
    return {body.get("id"), body.get("type")};
  case provider::shopify:
    return identify_shopify(in);
  case provider::slack:
    return identify_slack(body);
  case provider::twilio:
    return identify_twilio(in, body);
  case provider::square:
    return {body.get("event_id"), body.get("type")};
  case provider::adyen:
    return identify_adyen(in, body);
  case provider::sendgrid:
    return {content_id(in.body), "batch"};
  case provider::hubspot:
    return identify_hubspot(in);
  case provider::meta:
    return {content_id(in.body), body.get("object")};
  case provider::standard:
    // Only the id that belongs to the verified signature is authentic.
    return {std::string{in.find(in.find("webhook-signature").empty()
                                    ? "svix-id"
                                    : "webhook-id")},
            common_type(body)};
  case provider::hmac:
  case provider::basic:
  case provider::token:
    return {"", common_type(body)};
  }
  return {};
}

} // namespace

identity identify(const settings& source, const request& in) {
  body_fields body{in.body, in.is_form()};
  auto out = identify_by_provider(source.from, in, body);
  if (const auto found = read_signature(source.scheme, in))
    out.id = found->values[found->how->id_field];
  const auto configured = [&](std::string& value, const std::string& name,
                              const std::string& field) {
    if (!name.empty())
      value = in.find(name);
    else if (!field.empty())
      value = body.get(field);
  };
  configured(out.id, source.id_header, source.id_field);
  if (!source.type_header.empty() || !source.type_field.empty())
    out.former_type.clear();
  configured(out.type, source.type_header, source.type_field);
  return out;
}

} // namespace postrider::webhook
