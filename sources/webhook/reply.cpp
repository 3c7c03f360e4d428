#include "sources/webhook/reply.hpp"

#include "core/crypto/base64.hpp"
#include "core/crypto/hmac.hpp"
#include "core/crypto/signature.hpp"
#include "core/json/json_writer.hpp"
#include "sources/webhook/body_fields.hpp"
#include "sources/webhook/form.hpp"

namespace postrider::webhook {

namespace {

std::optional<reply> meta_handshake(const settings& source, const request& in) {
  const auto query = in.query();
  // Hashed here too, or the digest that the API shows would be a valid token.
  const auto given =
      "sha256:" + encode_hex(sha256(form_value(query, "hub.verify_token")));
  if (in.method != "GET" || form_value(query, "hub.mode") != "subscribe"
      || !equal_in_constant_time(given, source.verify_token))
    return std::nullopt;
  return reply{"text/plain", form_value(query, "hub.challenge")};
}

std::optional<reply> standard_handshake(std::string_view key,
                                        const request& in) {
  const auto challenge = in.find("webhook-challenge");
  if (challenge.empty())
    return std::nullopt;
  // A key of its own keeps the response from being a valid signature.
  const auto derived = hmac_with(digest::sha256, key, "wev-v1", {});
  const auto proof = hmac_with(digest::sha256, derived, challenge, {});
  return reply{"text/plain",
               "",
               {{"webhook-challenge-response", "v1," + encode_base64(proof)}}};
}

std::optional<reply> slack_handshake(const request& in, bool is_verified) {
  if (in.is_form() && form_value(in.body, "ssl_check") == "1")
    return reply{"text/plain", ""};
  body_fields body{in.body, false};
  if (!is_verified || body.get("type") != "url_verification")
    return std::nullopt;
  api::json_writer out;
  out.begin_object().key("challenge").string(body.get("challenge"));
  return reply{"application/json", out.end_object().take()};
}

} // namespace

std::optional<provider> sender_of_get(const request& in) {
  if (!in.find("x-twilio-signature").empty())
    return provider::twilio;
  if (!form_value(in.query(), "hub.mode").empty())
    return provider::meta;
  return std::nullopt;
}

std::optional<reply> handshake_reply(const settings& source,
                                     std::string_view key, const request& in,
                                     bool is_verified) {
  switch (source.from) {
  case provider::slack:
    return slack_handshake(in, is_verified);
  case provider::meta:
    return meta_handshake(source, in);
  case provider::standard:
    return standard_handshake(key, in);
  default:
    return std::nullopt;
  }
}

reply accepted_reply(provider from, std::string_view event_id,
                     bool is_duplicate) {
  // Slack shows a body to the user, and Twilio executes it.
  if (from == provider::slack)
    return {"text/plain", ""};
  if (from == provider::twilio)
    return {"text/xml", R"(<?xml version="1.0" encoding="UTF-8"?><Response/>)"};
  if (from == provider::adyen)
    return {"text/plain", "[accepted]"};
  api::json_writer out;
  out.begin_object().key("id").string(event_id);
  out.key("duplicate").boolean(is_duplicate);
  return {"application/json", out.end_object().take()};
}

std::string rejection_detail(provider from, rejection why) {
  if (from == provider::adyen && why == rejection::missing_signature)
    return "the request has neither additionalData.hmacSignature nor the "
           "header HmacSignature; generate an HMAC key for this webhook at "
           "Adyen";
  if (from == provider::basic || from == provider::token) {
    if (why == rejection::missing_signature)
      return from == provider::basic
                 ? "the request has no basic authentication"
                 : "the request has no token in the source's signature_header "
                   "or token_parameter";
    if (why == rejection::bad_signature)
      return "the credentials match none of the source's secrets";
  }
  std::string out{text_of(why).detail};
  if (why != rejection::bad_signature)
    return out;
  if (from == provider::adyen)
    out += "; the secret must be this webhook's HMAC key in hexadecimal, and "
           "the signature is made with its decoded bytes";
  if (from == provider::square || from == provider::hubspot)
    out += "; it also covers the notification URL, so set public_url to "
           "exactly the URL that the provider has, without the query";
  return out;
}

} // namespace postrider::webhook
