#include "api/common/warnings.hpp"
#include "api/endpoints/secret_body.hpp"
#include "api/routes.hpp"
#include "api/svix/endpoint_body.hpp"
#include "api/svix/parts.hpp"
#include "store/catalog/endpoints/current_key.hpp"

namespace postrider::api::svix {

namespace {

const std::vector<std::string> rotation_members{"key", "gracePeriodSeconds"};

struct new_secret {
  std::optional<store::any_signing_key> key;
  std::chrono::seconds grace;
};

new_secret read_new_secret(object_reader& body, faults&) {
  constexpr int longest_grace = 7 * 24 * 3600;
  constexpr int usual_grace = 24 * 3600;
  std::optional<store::any_signing_key> key;
  if (const auto text = body.token("key")) {
    if (text->starts_with(private_key_prefix))
      key = read_private_key(body, "key", *text);
    else if (auto given = parse_secret(*text))
      key = *std::move(given);
    else
      body.fail("key", "bad_secret",
                "must be whsec_ followed by 24 to 75 base64-encoded bytes");
  }
  return {std::move(key), std::chrono::seconds{
                              body.whole("gracePeriodSeconds", 0, longest_grace)
                                  .value_or(usual_grace)}};
}

store::any_signing_key generate_key_for(const store::endpoint_row& row) {
  if (store::current_key_is_asymmetric(row.signature))
    return ed25519_key::make();
  return make_secret();
}

/// Of an Ed25519 key only the public half is shown.
void answer_secret(call& to, const store::any_signing_key& key,
                   const std::vector<fault>& warnings = {}) {
  const auto* pair = std::get_if<ed25519_key>(&key);
  const auto text =
      pair ? pair->public_text() : std::get<signing_key>(key).text();
  json_writer out;
  out.begin_object().key("key").string(text);
  write_warnings(out, warnings);
  out.end_object();
  answer_json(to, 200, std::move(out));
}

/// Clients from 2.0 on return the new secret. Others expect a 204.
bool expects_rotated_secret(const call& request) {
  const auto agent = request.request.find("user-agent").value_or("");
  return agent.starts_with("svix-libs/") && !agent.starts_with("svix-libs/0.")
         && !agent.starts_with("svix-libs/1.");
}

void get_secret(call_ptr request) {
  with_endpoint(std::move(request), [](call& of, store::catalog& db,
                                       const store::endpoint_row& row) {
    const auto live = store::list_secrets(
        db, row.id, store::current_key_is_asymmetric(row.signature));
    if (!live || live->empty())
      return answer(of, no_endpoint());
    const auto& newest = live->front().key;
    if (!newest)
      return answer(of, locked_secret());
    answer_secret(of, *newest);
  });
}

void rotate_secret(call_ptr request) {
  const auto read = read_body(*request, rotation_members, read_new_secret);
  if (!read)
    return;
  with_endpoint(std::move(request), [to = *read](
                                        call& of, store::catalog& db,
                                        const store::endpoint_row& row) {
    using verdict = store::secret_rotation::verdict;
    const auto key = to.key ? *to.key : generate_key_for(row);
    const auto done = store::replace_current_key(db, row.id, key, to.grace);
    if (done.what == verdict::no_endpoint)
      return answer(of, no_endpoint());
    if (done.what == verdict::no_room_for_text)
      return answer(of, invalid_field("/key", "bad_secret", done.refusal));
    if (done.what != verdict::rotated)
      return answer(of, problem{409, "too_many_secrets",
                                "the endpoint has too many active secrets: "
                                "wait for the oldest to expire"});
    of.on->engine.changed();
    expects_rotated_secret(of) ? answer_secret(of, key, done.warnings)
                               : answer_no_content(of);
  });
}

} // namespace

std::vector<route> secret_routes() {
  return {
      {"GET", "/api/v1/app/{app}/endpoint/{endpoint}/secret", get_secret,
       scope::manage, belongs::to_tenant},
      {"POST", "/api/v1/app/{app}/endpoint/{endpoint}/secret/rotate",
       rotate_secret, scope::manage, belongs::to_tenant},
  };
}

} // namespace postrider::api::svix
