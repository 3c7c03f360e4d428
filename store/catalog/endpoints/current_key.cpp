#include "store/catalog/endpoints/current_key.hpp"

#include "core/ascii.hpp"
#include "core/crypto/signature_options.hpp"
#include "core/crypto/signature_scheme.hpp"
#include "store/catalog/endpoints/catalog_endpoints.hpp"
#include "store/catalog/endpoints/catalog_secrets.hpp"
#include "store/catalog/endpoints/endpoint_access.hpp"

#include <algorithm>
#include <cstring>

namespace postrider::store {

namespace {

constexpr const char* forget_generated_key_sql = R"(
delete from postrider.endpoint_secret s using postrider.endpoint e
where e.public_id = $1::uuid and s.endpoint = e.id and s.kind = 'v1a'
returning e.id)";

constexpr const char* lock_signature_sql = R"(
select signature from postrider.endpoint
where public_id = $1::uuid and deleted_at is null for update)";

signature_scheme stored_scheme(const std::string& signature) {
  const auto parsed = parse_signature_scheme(signature);
  const auto* scheme = std::get_if<signature_scheme>(&parsed);
  return scheme ? *scheme : signature_scheme{};
}

/// `signature` with `svix`, and with `versions` in place of `v1` and `v1a`.
std::string with_versions(const std::string& signature,
                          const std::string& versions) {
  auto out = versions + " svix ";
  const char* kept_from = signature.data();
  for (const auto& word : split_signature_words(signature))
    if (word.name == "v1" || word.name == "v1a" || word.name == "svix") {
      out.append(kept_from, word.name.data());
      kept_from = word.name.data() + word.name.size();
      kept_from += std::strspn(kept_from, " ");
    }
  return std::string{trim(out.append(kept_from))};
}

signing_key unshared_secret() {
  return signing_key::from_bytes(random_bytes(32)).value();
}

secret_rotation change_key_kind(catalog& db, transaction& work, const uuid& id,
                                const std::string& signature,
                                const any_signing_key& fresh,
                                std::chrono::seconds grace) {
  using namespace std::chrono_literals;
  const bool asymmetric = std::holds_alternative<ed25519_key>(fresh);
  const auto scheme = stored_scheme(signature);
  // Keys of a kind that has stopped signing must not start again.
  const bool in_use = asymmetric ? scheme.v1a : scheme.uses_secret();
  work.exec0("savepoint key_kind");
  auto result = rotate_secret(db, work, id, fresh, in_use ? grace : 0s, {});
  // Each kind in the signature needs a live key, so the expiring one is
  // succeeded by a key that no receiver has.
  if (result.what == secret_rotation::verdict::rotated) {
    const auto filler = asymmetric ? any_signing_key{unshared_secret()}
                                   : any_signing_key{ed25519_key::make()};
    auto second = rotate_secret(db, work, id, filler, grace, {});
    result.what = second.what;
    if (asymmetric)
      result.warnings = std::move(second.warnings);
  }
  if (result.what != secret_rotation::verdict::rotated) {
    work.exec0("rollback to key_kind");
    return result;
  }
  std::string versions = asymmetric ? "v1a" : "v1";
  if (grace > 0s)
    versions += asymmetric ? " v1" : " v1a";
  endpoint_fields fields;
  fields.signature = with_versions(signature, versions);
  change_endpoint(db, work, id, fields, {});
  return result;
}

} // namespace

bool current_key_is_asymmetric(const std::string& signature) {
  return signature.starts_with("v1a ")
         && std::ranges::count(split_signature_words(signature), "svix",
                               &signature_word::name)
                > 0;
}

std::optional<endpoint_row>
create_endpoint_with_key(catalog& db, const std::string& tenant,
                         const std::string& uid, endpoint_fields fields,
                         const any_signing_key& key, first_state state) {
  if (const auto* secret = std::get_if<signing_key>(&key))
    return create_endpoint(db, tenant, uid, fields, {*secret}, state);
  fields.signature = with_versions(fields.signature.value_or(""), "v1a");
  return db.state().link.run([&](transaction& work) {
    auto row = create_endpoint(db, work, tenant, uid, fields,
                               {unshared_secret()}, state);
    if (!row)
      return row;
    const auto endpoint =
        work.exec_params1(forget_generated_key_sql, to_string(row->id))[0]
            .as<std::int64_t>();
    add_signing_key({work, db.state().keys, endpoint, row->id}, key);
    return row;
  });
}

secret_rotation replace_current_key(catalog& db, const uuid& id,
                                    const any_signing_key& fresh,
                                    std::chrono::seconds grace) {
  return db.state().link.run([&](transaction& work) {
    const auto found = work.exec_params(lock_signature_sql, to_string(id));
    const auto signature = found.empty() ? "" : text_of(found[0][0]);
    if (found.empty()
        || current_key_is_asymmetric(signature)
               == std::holds_alternative<ed25519_key>(fresh))
      return rotate_secret(db, work, id, fresh, grace, {});
    return change_key_kind(db, work, id, signature, fresh, grace);
  });
}

} // namespace postrider::store
