#include "sources/webhook/identity.hpp"

#include "core/crypto/base64.hpp"
#include "core/crypto/signature.hpp"
#include "sources/webhook/body_fields.hpp"
#include "sources/webhook/described_signature.hpp"

#include <algorithm>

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

std::string twilio_type(body_fields& body) {
  if (auto type = body.first_of({"EventType", "type"}); !type.empty())
    return type;
  for (const auto& [field, prefix] : {std::pair{"MessageStatus", "message."},
                                      {"SmsStatus", "message."},
                                      {"RecordingStatus", "recording."},
                                      {"CallStatus", "call."}})
    if (const auto status = body.get(field); !status.empty())
      return prefix + status;
  return {};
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
    return from_headers(in, "x-shopify-webhook-id", "x-shopify-topic");
  case provider::slack:
    return identify_slack(body);
  case provider::twilio:
    return {std::string{in.find("i-twilio-idempotency-token")},
            twilio_type(body)};
  case provider::standard:
    // Only the id that belongs to the verified signature is authentic.
    return {std::string{in.find(in.find("webhook-signature").empty()
                                    ? "svix-id"
                                    : "webhook-id")},
            common_type(body)};
  case provider::hmac:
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
  configured(out.type, source.type_header, source.type_field);
  return out;
}

} // namespace postrider::webhook
