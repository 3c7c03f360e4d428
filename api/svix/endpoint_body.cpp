#include "api/svix/endpoint_body.hpp"

#include "api/common/header_body.hpp"
#include "api/endpoints/endpoint_fields.hpp"
#include "api/endpoints/profiles.hpp"
#include "api/endpoints/secret_body.hpp"
#include "api/svix/channel_filter.hpp"
#include "core/destination.hpp"

namespace postrider::api::svix {

namespace {

// The last four are read-only, and ignored so that a response can be sent back.
const std::vector<std::string> endpoint_members{
    "url",        "uid",          "description", "filterTypes",
    "eventTypes", "disabled",     "headers",     "secret",
    "rateLimit",  "throttleRate", "channels",    "metadata",
    "version",    "id",           "createdAt",   "updatedAt"};

void read_subscriptions(object_reader& body, body_use use, endpoint_draft& out,
                        faults& found) {
  auto& types = out.fields.types;
  types = read_type_list(body, "filterTypes", found);
  auto renamed = read_type_list(body, "eventTypes", found);
  if (!types)
    types = std::move(renamed);
  else if (renamed != types)
    out.other_types = std::move(renamed);
  if (!types
      && (sets_field(body, "filterTypes", use)
          || sets_field(body, "eventTypes", use)))
    types = {"*"};
}

std::optional<store::any_signing_key>
read_endpoint_key(object_reader& body, body_use use,
                  const named_policies& policies) {
  const auto text = body.token("secret", 256);
  if (!text)
    return std::nullopt;
  if (text->starts_with(private_key_prefix))
    return read_private_key(body, "secret", *text);
  // The default profile may sign with the text itself, which can look like
  // base64.
  endpoint_fields created;
  created.signature = default_endpoint(policies).signature;
  const auto read = parse_signature_scheme(*created.signature);
  if (const auto* scheme = std::get_if<signature_scheme>(&read);
      use == body_use::create && scheme && scheme->takes_plain_secret())
    return read_secret(body, created);
  auto key = parse_secret(*text);
  if (!key)
    key = read_secret(body);
  if (key && key->plain() && use != body_use::create)
    body.fail("secret", "bad_secret", std::string{only_v1_secret});
  return key;
}

endpoint_draft read_members(object_reader& body, body_use use,
                            const call& request, faults& found) {
  const auto& options = request.on->options;
  // A portal token's PUT does not reset the fields that are closed to it.
  const auto closed_use = request.who.portal ? body_use::change : use;
  endpoint_draft out;
  // `url` and `description` have the names that they have under `/v1`.
  out.fields = read_given_fields(body, options.guard, found);
  if (kind_of_url(out.fields.url.value_or("")) != target_kind::http)
    body.fail(
        "url", "bad_url",
        "the scheme must be http or https; use /v1/endpoints for brokers");
  if (use != body_use::change)
    body.require("url");
  if (!out.fields.description && sets_field(body, "description", use))
    out.fields.description = "";
  out.fields.uid = body.id("uid");
  body.check_id("uid", out.fields.uid.value_or(""));
  if (use == body_use::change && body.is_null("uid"))
    out.fields.uid = "";
  read_subscriptions(body, use, out, found);
  out.rate = read_rate(body, closed_use, 100'000);
  out.fields.rate = out.rate.value;
  out.fields.metadata = read_metadata(body, use, found);
  if (request.who.portal && out.fields.metadata == "{}")
    out.fields.metadata.reset(); // that is what it was shown
  if (sets_field(body, "disabled", closed_use))
    out.disabled = body.flag("disabled").value_or(false);
  if (const auto* headers = body.present("headers")) {
    out.fields.headers = read_headers(*headers, body.at("headers"), found);
    refuse_prefix(*out.fields.headers, options.header_prefix, "/headers",
                  found);
  }
  out.key = read_endpoint_key(body, use, options.policies);
  if (sets_field(body, "channels", use))
    out.channels = read_endpoint_channels(body, found);
  return out;
}

} // namespace

std::optional<ed25519_key> read_private_key(object_reader& body,
                                            std::string_view name,
                                            const std::string& text) {
  auto key = ed25519_key::parse(text);
  if (!key)
    body.fail(name, "bad_secret",
              "must be whsk_ followed by the base64 of an Ed25519 private key "
              "(32 bytes), or of that and its public key");
  return key;
}

std::optional<endpoint_draft> read_endpoint(call& request, body_use use) {
  return read_body(request, endpoint_members,
                   [&](object_reader& body, faults& found) {
                     return read_members(body, use, request, found);
                   });
}

} // namespace postrider::api::svix
