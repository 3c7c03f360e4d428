#include "api/common/repeats.hpp"

#include "api/common/names.hpp"
#include "api/routes.hpp"
#include "core/crypto/signature.hpp"
#include "core/public_id.hpp"

#include <utility>

namespace postrider::api {

namespace {

/// The one key of the call; nothing when it is none, or one of several.
std::optional<std::string> read_call_key(const call& request) {
  std::optional<std::string> out;
  for (const auto& [name, value] : request.request.headers)
    if (same_header_name(name, "idempotency-key")) {
      if (out || !is_key(value))
        return {};
      out = value;
    }
  return out;
}

problem bad_key() {
  return invalid_field(
      "", "bad_key",
      "Idempotency-Key must be given once, with 1 to 256 visible ASCII "
      "characters");
}

problem in_progress() {
  return {409,
          "idempotency_in_progress",
          "the original request with this Idempotency-Key is still in progress",
          {},
          {{"Retry-After", "1"}}};
}

problem reused() {
  return {422, "idempotency_key_reused",
          "this Idempotency-Key was used for a different request"};
}

problem unreadable() {
  return {409, "idempotency_answer_lost",
          "the request was processed, but its stored response cannot be "
          "decrypted because the encryption key has changed"};
}

void answer_again(call& to, store::kept_answer first) {
  first.headers.push_back({"Idempotency-Replayed", "true"});
  answer(to, net::server_response{first.status, std::move(first.headers),
                                  std::move(first.body)});
}

/// True when the call is still to be made; else it is answered.
bool begin(call& request, store::catalog& db, store::call_key key) {
  using enum store::call_state::verdict;
  auto state = store::begin_call(db, key);
  switch (state.what) {
  case begun:
    request.repeatable = std::move(key);
    return true;
  case running:
    answer(request, in_progress());
    break;
  case other:
    answer(request, reused());
    break;
  case lost:
    answer(request, unreadable());
    break;
  case answered:
    answer_again(request, std::move(state.answer));
    break;
  }
  return false;
}

} // namespace

void make_once(call_ptr request, void (*then)(call_ptr)) {
  const auto& from = request->request;
  if (from.method != "POST" || request->chosen->spec.deduplicates
      || !from.find("idempotency-key"))
    return then(std::move(request));
  auto key = read_call_key(*request);
  if (!key)
    return answer(*request, bad_key());
  // Each portal link has its own keys. No client's key contains a space.
  if (const auto& grant = request->who.portal)
    key->insert(0, portal_link_public_id(grant->link) + ' ');
  ask_store(
      request,
      [request, then,
       call = store::call_key{request->who.tenant.value_or(""), *std::move(key),
                              sha256(from.target + '\n' + from.body)}](
          api::call&, store::catalog& db) {
        if (begin(*request, db, call))
          then(request);
      });
}

void answer_and_keep(call_ptr to, net::server_response response) {
  const auto call = *std::exchange(to->repeatable, std::nullopt);
  const auto said = std::make_shared<net::server_response>(std::move(response));
  const auto& engine = to->on->engine;
  engine.query(
      asker_of(*to),
      [to, call, said](store::catalog& db) {
        if (said->status == 429 || said->status >= 500)
          store::forget_call(db, call);
        else
          store::keep_answer(db, call,
                             {said->status, said->headers, said->body});
        answer(*to, std::move(*said));
      },
      // The call was made: that is what its caller has to know.
      [to, said](const store::error&) { answer(*to, std::move(*said)); });
}

} // namespace postrider::api
