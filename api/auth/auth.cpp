#include "api/auth/auth.hpp"

#include "api/auth/key_directory.hpp"
#include "api/auth/stranger_watch.hpp"
#include "api/auth/token_owners.hpp"
#include "api/portal/cors.hpp"
#include "api/portal/links.hpp"
#include "core/ascii.hpp"
#include "core/crypto/base64.hpp"
#include "core/crypto/signature.hpp"
#include "core/http/client_address.hpp"

#include <algorithm>
#include <variant>

namespace postrider::api {

namespace {

problem unauthenticated(std::string detail) {
  return {401,
          "unauthenticated",
          std::move(detail),
          {},
          {{"WWW-Authenticate", "Bearer realm=\"postrider\""}}};
}

problem unknown_key() {
  return unauthenticated("invalid API key");
}

/// 401, or 429 for an address that has had enough of them.
void turn_away(call& request, problem why) {
  const auto wait = request.on->strangers->note(
      client_network(address_of(request)), stranger_watch::clock::now());
  if (wait.count() == 0)
    return answer(request, std::move(why));
  answer(request,
         problem{429,
                 "rate_limited",
                 "too many failed authentication attempts from this address",
                 {},
                 {{"Retry-After", std::to_string(wait.count())}}});
}

std::variant<std::string_view, problem> read_bearer(const call& request) {
  constexpr std::string_view scheme = "bearer ";
  std::string_view credentials;
  int given = 0;
  for (const auto& [name, value] : request.request.headers)
    if (same_header_name(name, "authorization")) {
      ++given;
      credentials = value;
    }
  if (given == 0)
    return unauthenticated("send `Authorization: Bearer <key>`");
  if (given > 1)
    return unauthenticated("there is more than one Authorization header");
  if (!same_header_name(credentials.substr(0, scheme.size()), scheme))
    return unauthenticated("the Authorization header is not `Bearer <key>`");
  credentials.remove_prefix(scheme.size());
  return trim(credentials);
}

/// What can't be a key of ours costs no look into the database.
bool may_be_ours(std::string_view key, std::string_view prefix) {
  return key.size() == prefix.size() + key_digits && key.starts_with(prefix)
         && std::ranges::all_of(key.substr(prefix.size()), [](char c) {
              return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f');
            });
}

/// Beside the calls, at most one at a time.
void read_again(const call_ptr& request) {
  const auto keys = request->on->keys;
  if (!keys->begin_reading())
    return;
  request->on->engine.query(
      {.tenant = "", .first = true},
      [keys](store::catalog& db) {
        keys->read(db);
        keys->done_reading();
      },
      [keys](const store::error&) { keys->done_reading(); });
}

/// Reads the keys first: this one may be newer than what is known.
void wait_for_keys(call_ptr request, std::string digest,
                   void (*then)(call_ptr)) {
  ask_store(request, [request, digest = std::move(digest),
                      then](call&, store::catalog& db) {
    auto& keys = *request->on->keys;
    const auto asked = key_directory::clock::now();
    auto found = keys.find(digest, asked);
    if (found.wait) { // else somebody before this call has read them
      keys.read(db);
      found = keys.find(digest, asked);
    }
    if (!found.found)
      return turn_away(*request, unknown_key());
    request->who = *std::move(found.found);
    then(request);
  });
}

/// Every request looks its token up, so revocation is immediate and no node
/// caches the many links that a platform creates.
void look_up_portal_token(call_ptr request, std::string digest,
                          void (*then)(call_ptr)) {
  request->who.portal.emplace(); // for `asker_of`
  request->token_queue = request->on->tokens->find(digest);
  if (request->token_queue.empty())
    request->token_queue = unknown_portal_tokens;
  allow_cross_origin(*request);
  ask_store(request, [request, digest = std::move(digest),
                      then](call&, store::catalog& db) {
    const auto link = store::find_portal_token(db, digest);
    if (!link) {
      request->on->tokens->forget(digest);
      return turn_away(
          *request,
          unauthenticated("the portal link has expired or was revoked"));
    }
    request->on->tokens->remember(digest, link->tenant);
    request->who.may.add(link->read_only ? scope::read : scope::manage);
    request->who.tenant = link->tenant;
    request->who.portal = portal_grant{link->id, link->read_only};
    then(request);
  });
}

} // namespace

std::string fresh_key() {
  return std::string{key_prefix} + encode_hex(random_bytes(key_digits / 2));
}

void authenticate(call_ptr request, void (*then)(call_ptr)) {
  auto key = read_bearer(*request);
  if (auto* refused = std::get_if<problem>(&key))
    return turn_away(*request, std::move(*refused));
  const auto text = std::get<std::string_view>(key);
  auto digest = sha256(text);
  const auto& on = *request->on;
  if (!on.options.key.empty()
      && equal_in_constant_time(digest, on.key_digest)) {
    request->who.may = scopes::everything();
    return then(std::move(request));
  }
  if (may_be_ours(text, portal_token_prefix))
    return look_up_portal_token(std::move(request), std::move(digest), then);
  if (!may_be_ours(text, key_prefix))
    return turn_away(*request, unknown_key());
  auto found = on.keys->find(digest, key_directory::clock::now());
  if (found.wait)
    return wait_for_keys(std::move(request), std::move(digest), then);
  if (found.read_again)
    read_again(request);
  if (!found.found)
    return turn_away(*request, unknown_key());
  request->who = *std::move(found.found);
  then(std::move(request));
}

} // namespace postrider::api
