#include "sources/webhook/reply.hpp"

#include "core/json/json_writer.hpp"
#include "sources/webhook/body_fields.hpp"
#include "sources/webhook/form.hpp"

namespace postrider::webhook {

std::optional<reply> handshake_reply(provider from, const request& in,
                                     bool is_verified) {
  if (from != provider::slack)
    return std::nullopt;
  if (in.is_form() && form_value(in.body, "ssl_check") == "1")
    return reply{"text/plain", ""};
  body_fields body{in.body, false};
  if (!is_verified || body.get("type") != "url_verification")
    return std::nullopt;
  api::json_writer out;
  out.begin_object().key("challenge").string(body.get("challenge"));
  return reply{"application/json", out.end_object().take()};
}

reply accepted_reply(provider from, std::string_view event_id,
                     bool is_duplicate) {
  // Slack shows a body to the user, and Twilio executes it.
  if (from == provider::slack)
    return {"text/plain", ""};
  if (from == provider::twilio)
    return {"text/xml", R"(<?xml version="1.0" encoding="UTF-8"?><Response/>)"};
  api::json_writer out;
  out.begin_object().key("id").string(event_id);
  out.key("duplicate").boolean(is_duplicate);
  return {"application/json", out.end_object().take()};
}

} // namespace postrider::webhook
