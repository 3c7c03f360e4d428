#include "api/endpoints/secret_body.hpp"

#include "api/common/object_body.hpp"
#include "api/openapi/bodies.hpp"

namespace postrider::api {

namespace {

constexpr std::size_t secret_size = 32;
constexpr int longest_grace = 30 * 24 * 3600;

/// A fresh key of the scheme that is named, or the caller's.
std::optional<store::any_signing_key> read_fresh(object_reader& body) {
  const auto scheme = body.keyword("scheme").value_or("v1");
  const bool pair = scheme == "v1a";
  if (!pair && scheme != "v1")
    body.fail("scheme", "unknown_value", "must be v1 or v1a");
  if (!body.present("secret"))
    return pair ? store::any_signing_key{ed25519_key::make()} : make_secret();
  if (!pair)
    return read_any_secret(body);
  const auto text = body.token("secret");
  if (!text)
    return std::nullopt;
  auto key = ed25519_key::parse(*text);
  if (!key)
    body.fail(
        "secret", "bad_secret",
        "must be whsk_ followed by a base64-encoded 32-byte ed25519 private "
        "key, optionally with the public key appended before encoding");
  return key;
}

} // namespace

std::optional<signing_key> read_any_secret(object_reader& body) {
  const auto text = body.token("secret", 256);
  if (!text)
    return std::nullopt;
  auto key = signing_key::parse(*text);
  if (!key)
    key = signing_key::from_plain(*text);
  if (!key)
    body.fail("secret", "bad_secret", std::string{only_v1_secret});
  return key;
}

std::optional<signing_key> read_secret(object_reader& body) {
  auto key = read_any_secret(body);
  if (!key || !key->needs_feature())
    return key;
  body.fail("secret", "bad_secret", std::string{only_v1_secret});
  return std::nullopt;
}

std::optional<signing_key> read_secret(object_reader& body,
                                       const endpoint_fields& of) {
  const auto key = read_any_secret(body);
  if (!key)
    return std::nullopt;
  const auto read = parse_signature_scheme(of.signature.value_or("v1"));
  const auto* scheme = std::get_if<signature_scheme>(&read);
  const auto adopted = scheme ? scheme->adopt(*key) : *key;
  if (const auto* usable = std::get_if<signing_key>(&adopted))
    return *usable;
  body.fail("secret", "bad_secret", std::get<std::string>(adopted));
  return std::nullopt;
}

problem locked_secret() {
  return {409, "secret_locked",
          "no master key on this node can decrypt the secret "
          "(storage.secret_key_file)"};
}

signing_key make_secret() {
  return *signing_key::from_bytes(random_bytes(secret_size));
}

std::variant<rotation, problem> read_rotation(const call& request) {
  if (request.request.body.empty())
    return rotation{make_secret()};
  return read_object(
      request, secret_change_body.names(), [](object_reader& body, faults&) {
        rotation out{read_fresh(body).value_or(make_secret())};
        if (const auto grace =
                body.whole_seconds("grace_seconds", longest_grace))
          out.grace = std::chrono::seconds{*grace};
        out.dry_run = body.flag("dry_run").value_or(false);
        return out;
      });
}

} // namespace postrider::api
