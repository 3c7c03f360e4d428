#include "store/catalog/endpoints/endpoint_access.hpp"

#include "core/crypto/base64.hpp"
#include "core/http/header_names.hpp"
#include "core/template/header_values.hpp"
#include "store/catalog/endpoints/signature_change.hpp"
#include "store/catalog/older_node.hpp"
#include "store/error.hpp"
#include "store/pg/member_json.hpp"
#include "store/pg/session.hpp"

#include <algorithm>
#include <ranges>

namespace postrider::store {

namespace {

constexpr const char* add_kept_sql = R"(
insert into postrider.endpoint_secret (endpoint, kind, sealed)
values ($1::int8, $2, $3))";

constexpr const char* forget_kept_sql = R"(
delete from postrider.endpoint_secret where endpoint = $1::int8 and kind = $2)";

constexpr const char* find_kept_sql = R"(
select sealed from postrider.endpoint_secret
where endpoint = $1::int8 and kind = $2)";

constexpr const char* lacks_key_sql = R"(
select not exists (
  select from postrider.endpoint_secret
  where endpoint = $1::int8 and kind = 'v1a'
    and (expires_at is null or expires_at > now())))";

void add_kept(const sealing_place& at, std::string_view kind,
              std::string_view bytes) {
  const auto sealed =
      box_in_force(at.keys)->seal(bytes, sealing_context(at.id, kind));
  if (at.unsaved)
    return at.unsaved->add(at.endpoint, kind, sealed);
  at.work.exec_params0(add_kept_sql, at.endpoint, std::string{kind},
                       pqxx::binarystring{sealed});
}

/// The one of its kind; without bytes there is none any more.
void replace_kept(const sealing_place& at, std::string_view kind,
                  std::string_view bytes) {
  if (!at.unsaved)
    at.work.exec_params0(forget_kept_sql, at.endpoint, std::string{kind});
  if (!bytes.empty())
    add_kept(at, kind, bytes);
}

/// The JSON object with the secret header values of that kind.
std::string kept_headers(const sealing_place& at, std::string_view kind) {
  const auto found =
      at.work.exec_params(find_kept_sql, at.endpoint, std::string{kind});
  if (found.empty())
    return "{}";
  const auto plain = box_in_force(at.keys)->open(
      pqxx::binarystring{found[0][0]}.str(), sealing_context(at.id, kind));
  if (!plain)
    throw error{error::kind::broken, "headers: cannot decrypt the stored "
                                     "secret values; supply all headers again"};
  return *plain;
}

} // namespace

void unsaved_secrets::add(std::int64_t endpoint, std::string_view kind,
                          std::string_view sealed) {
  endpoints_.push_back(endpoint);
  kinds_.emplace_back(kind);
  base64_.push_back(encode_base64(sealed));
}

void unsaved_secrets::save(transaction& work) const {
  work.exec_params0(
      "insert into postrider.endpoint_secret (endpoint, kind, sealed) "
      "select e, k, decode(s, 'base64') "
      "from unnest($1::int8[], $2::text[], $3::text[]) as u(e, k, s)",
      number_array(endpoints_), text_array(kinds_), text_array(base64_));
}

void add_signing_key(const sealing_place& at, const any_signing_key& key) {
  if (const auto* shared = std::get_if<signing_key>(&key);
      shared && shared->needs_feature())
    require_feature(at.work, "signatures", "a secret of this form");
  const auto [kind, bytes] = keep(key);
  add_kept(at, kind, bytes);
}

void write_access(const sealing_place& at, const endpoint_fields& to) {
  if (to.auth)
    replace_kept(at, kinds::auth,
                 to.auth->empty() ? "" : format_members(*to.auth));
  if (to.certificate)
    replace_kept(at, kinds::certificate, to.certificate->key);
  if (!to.signature)
    return;
  if (check_new_signature(at, *to.signature).v1a
      && at.work.exec_params1(lacks_key_sql, at.endpoint)[0].as<bool>())
    add_signing_key(at, ed25519_key::make());
}

std::vector<header> seal_headers(const sealing_place& at,
                                 std::vector<header> headers) {
  const auto stays = [](const header& one) {
    return one.value == masked_value && is_secret_header(one.name);
  };
  const auto before = std::ranges::any_of(headers, stays)
                          ? parse_members(kept_headers(at, kinds::headers))
                          : text_members{};
  text_members secret;
  for (auto& one : headers) {
    if (!is_secret_header(one.name))
      continue;
    const auto place = before.find(one.name);
    if (!stays(one))
      secret[one.name] = one.value;
    else if (place != before.end())
      secret[one.name] = place->second;
    one.value = masked_value;
  }
  replace_kept(at, kinds::headers,
               secret.empty() ? "" : format_members(secret));
  return headers;
}

std::string seal_template(const sealing_place& at, std::string_view json) {
  auto whole = templates::restore_credentials(json, "");
  if (!whole)
    whole = templates::restore_credentials(
        json, kept_headers(at, kinds::request_template));
  if (!whole)
    throw error{
        error::kind::broken,
        "template: a masked header has no stored value; supply it again"};
  auto credentials = templates::headers_of(*whole);
  std::erase_if(credentials, [](const header& one) {
    return !templates::holds_credential(one);
  });
  replace_kept(at, kinds::request_template,
               templates::with_headers("", credentials));
  return templates::mask_credentials(*whole);
}

} // namespace postrider::store
