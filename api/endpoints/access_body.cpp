#include "api/endpoints/access_body.hpp"

#include "api/common/header_body.hpp"
#include "api/endpoints/target_url.hpp"
#include "api/endpoints/url_body.hpp"
#include "core/crypto/signature_scheme.hpp"
#include "core/destination.hpp"
#include "core/http/header_names.hpp"
#include "core/template/header_values.hpp"

#include <algorithm>

namespace postrider::api {

namespace {

constexpr std::size_t longest_pem = 32 * 1024;
const std::vector<std::string> auth_names{
    "type",         "username",    "password",      "token",
    "token_url",    "client_id",   "client_secret", "scope",
    "audience",     "client_auth", "access_key_id", "secret_access_key",
    "session_token"};
const std::vector<std::string> certificate_names{"certificate", "key"};

/// The member as an object, or a note that it is none.
bool is_object(object_reader& body, std::string_view name,
               const json_value& value) {
  if (value.kind == json_kind::object)
    return true;
  body.wrong_type(name, "an object");
  return false;
}

std::optional<std::string> read_auth_field(object_reader& auth,
                                           const std::string& name) {
  constexpr std::size_t longest = 4096;
  if (name == "type" || name == "client_auth")
    return auth.keyword(name);
  if (name == "token" || name == "token_url" || name == "access_key_id"
      || name == "secret_access_key" || name == "session_token")
    return auth.token(name, longest);
  const auto* value = auth.present(name);
  if (!value
      || ((name == "scope" || name == "audience" || name == "username"
           || name == "password")
          && value->text == R"("")"))
    return std::nullopt;
  if (value->kind == json_kind::number && !hides_value(name))
    return auth.id(name);
  // Spaces may be part of a credential, and Basic allows line breaks as well.
  auto text = auth.text(name, longest);
  if (text && name != "username" && name != "password")
    text->erase(text->find_last_not_of("\r\n") + 1);
  return text;
}

std::optional<url_refusal> refuse_token_url(const auth_members& auth,
                                            target_kind kind,
                                            const address_guard& guard) {
  const auto server = auth.find("token_url");
  if (server == auth.end())
    return std::nullopt;
  return refuse_target(server->second, guard, kind == target_kind::kafka);
}

void read_auth(object_reader& body, const address_guard& guard,
               endpoint_fields& fields, faults& found) {
  const auto* value = body.find("auth");
  if (!value)
    return;
  if (value->kind == json_kind::null)
    return merge_auth(body, {}, fields);
  if (!is_object(body, "auth", *value))
    return;
  const auto before = found.count();
  object_reader inner{*value, auth_names, found, body.at("auth")};
  auth_members members;
  for (const auto& name : auth_names)
    if (auto text = read_auth_field(inner, name))
      members.emplace(name, std::move(*text));
  if (found.count() > before)
    return;
  if (members.empty())
    members.emplace("type", "");
  if (const auto fault = refuse_auth(members))
    return inner.fail(fault->member, "bad_auth", fault->what);
  // For an update without a URL, `check_token_url` decides which list applies.
  const auto why =
      refuse_token_url(members, kind_of_url(fields.url.value_or("")), guard);
  if (why
      && (fields.url || refuse_token_url(members, target_kind::kafka, guard)))
    return inner.fail("token_url", why->code, why->what);
  merge_auth(body, std::move(members), fields);
}

void read_certificate(object_reader& body, endpoint_fields& fields,
                      faults& found) {
  constexpr std::string_view name = "client_certificate";
  const auto* value = body.find(name);
  if (!value)
    return;
  if (value->kind == json_kind::null) {
    fields.certificate.emplace();
    return;
  }
  if (!is_object(body, name, *value))
    return;
  const auto before = found.count();
  object_reader inner{*value, certificate_names, found, body.at(name)};
  certificate_fields out{inner.required_text("certificate", longest_pem),
                         inner.required_text("key", longest_pem)};
  if (found.count() > before)
    return;
  if (out.key != masked_value) {
    const auto now = std::chrono::floor<std::chrono::seconds>(
        std::chrono::system_clock::now());
    const auto read = read_client_identity(out.chain, out.key, "", now);
    if (const auto* what = std::get_if<std::string>(&read))
      return body.fail(name, "bad_certificate", *what);
  }
  fields.certificate = std::move(out);
}

problem masked_beside_others(std::string_view pointer) {
  return invalid_field(
      std::string{pointer}, "masked",
      "mixes a masked placeholder with changed values; provide all "
      "actual values or omit the field");
}

} // namespace

void read_access(object_reader& body, const address_guard& guard,
                 endpoint_fields& fields, faults& found) {
  read_auth(body, guard, fields, found);
  read_certificate(body, fields, found);
}

void refuse_signature_under(std::string_view prefix,
                            const endpoint_fields& fields, faults& found) {
  refuse_prefix(templates::headers_of(fields.request_template.value_or("")),
                prefix, "/template/headers", found);
  if (!fields.signature)
    return;
  const auto read = parse_signature_scheme(*fields.signature);
  const auto* scheme = std::get_if<signature_scheme>(&read);
  if (scheme && scheme->names_header_under(prefix))
    found.add("/signature", "bad_signature",
              "the headers under " + std::string{prefix}
                  + " are set by Postrider; use another name");
}

bool has_masks(const endpoint_fields& patch) {
  return (patch.auth && has_masked(*patch.auth))
         || (patch.certificate && patch.certificate->key == masked_value);
}

void refuse_masks(const endpoint_fields& fields, faults& found) {
  if (has_masks(fields))
    found.add("", "masked",
              std::string{"contains a masked placeholder in "}
                  + (fields.auth && has_masked(*fields.auth)
                         ? "auth"
                         : "client_certificate")
                  + "; provide the actual value");
}

void check_authorization(const endpoint_fields& change,
                         const store::endpoint_row& current, faults& found) {
  if ((!change.auth && !change.signature)
      || change.auth.value_or(current.auth).empty()
      || kind_of_url(change.url.value_or(current.url)) != target_kind::http)
    return;
  const auto read =
      parse_signature_scheme(change.signature.value_or(current.signature));
  const auto* scheme = std::get_if<signature_scheme>(&read);
  if (scheme && scheme->writes("authorization")
      && (scheme->needs_feature
          || (change.auth ? change.auth_from_url : current.auth_from_url)))
    found.add("/signature", "not_together",
              "cannot use the header Authorization together with auth or "
              "credentials in the URL");
}

void check_token_url(const endpoint_fields& change,
                     const store::endpoint_row& current,
                     const address_guard& guard, faults& found) {
  const auto kind = kind_of_url(change.url.value_or(current.url));
  if (!change.auth && kind == kind_of_url(current.url))
    return;
  if (const auto why =
          refuse_token_url(change.auth.value_or(current.auth), kind, guard))
    found.add("/auth/token_url", why->code, why->what);
}

std::optional<problem> drop_masked(endpoint_fields& patch,
                                   const store::endpoint_row& shown) {
  if (patch.auth && has_masked(*patch.auth)) {
    if (*patch.auth != shown.auth)
      return masked_beside_others("/auth");
    patch.auth.reset();
  }
  if (patch.certificate && patch.certificate->key == masked_value) {
    if (patch.certificate->chain != shown.certificate)
      return masked_beside_others("/client_certificate");
    patch.certificate.reset();
  }
  return std::nullopt;
}

} // namespace postrider::api
