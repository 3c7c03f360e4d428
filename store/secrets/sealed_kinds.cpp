#include "store/secrets/sealed_kinds.hpp"

#include "core/public_id.hpp"

namespace postrider::store {

std::string sealing_context(const uuid& endpoint, std::string_view kind) {
  auto out = endpoint_public_id(endpoint);
  if (kind != kinds::v1)
    out.append(1, '/').append(kind);
  return out;
}

std::string answer_context(std::string_view caller, std::string_view key) {
  return std::string{"answer "}.append(caller).append(" ").append(key);
}

kept_key keep(const any_signing_key& key) {
  if (const auto* pair = std::get_if<ed25519_key>(&key))
    return {kinds::v1a, pair->seed()};
  const auto& shared = std::get<signing_key>(key);
  return {shared.plain() ? kinds::text : kinds::v1, shared.stored()};
}

std::optional<any_signing_key> signing_key_of(std::string_view kind,
                                              std::string_view bytes) {
  std::optional<any_signing_key> out;
  if (kind == kinds::v1a) {
    if (auto pair = ed25519_key::from_seed(bytes))
      out = *std::move(pair);
  } else if (auto shared = kind == kinds::text ? signing_key::from_plain(bytes)
                                               : signing_key::from_bytes(bytes))
    out = *std::move(shared);
  return out;
}

} // namespace postrider::store
