#include "api/common/etag.hpp"
#include "api/common/media.hpp"
#include "api/common/rfc3339.hpp"
#include "api/endpoints/endpoint_answer.hpp"
#include "api/endpoints/secret_body.hpp"
#include "api/routes.hpp"
#include "store/catalog/secrets.hpp"

#include <algorithm>

namespace postrider::api {

namespace {

problem too_many_secrets() {
  return {409,
          "too_many_secrets",
          "the endpoint already has five active secrets: wait for the oldest "
          "to expire, or expire them all with grace_seconds 0",
          {},
          {}};
}

problem no_text_secret() {
  faults found;
  found.add("/secret", "bad_secret", std::string{only_v1_secret});
  return invalid_body(found);
}

problem no_pair() {
  return not_found("the endpoint does not use v1a signatures: set its "
                   "signature to \"v1 v1a\"");
}

void write_times(json_writer& out, const store::secret_row& one) {
  out.key("created_at").string(to_rfc3339(one.created_at));
  out.key("expires_at");
  if (one.expires_at)
    out.string(to_rfc3339(*one.expires_at));
  else
    out.null();
}

/// The name of its member in an answer, and its text: of a pair of keys the
/// public one.
std::pair<std::string_view, std::string>
shown(const store::any_signing_key& key) {
  if (const auto* pair = std::get_if<ed25519_key>(&key))
    return {"public_key", pair->public_text()};
  return {"secret", std::get<signing_key>(key).text()};
}

void answer_rotated(call& to, const store::secret_rotation& done,
                    const store::any_signing_key& fresh) {
  json_writer out;
  const auto [name, text] = shown(fresh);
  out.begin_object();
  out.key(name).string(text);
  out.key("secrets").begin_array();
  for (const auto& one : done.live) {
    out.begin_object();
    write_times(out, one);
    out.end_object();
  }
  out.end_array().end_object();
  answer_json(to, 200, std::move(out), {{"ETag", etag_of(done.version)}});
}

/// The newest one by itself, for whom one is enough, and all that live.
void answer_secrets(call& to, const std::vector<store::live_secret>& all,
                    std::string_view list) {
  if (!std::ranges::all_of(all,
                           [](const auto& one) { return one.key.has_value(); }))
    return answer(to, locked_secret());
  json_writer out;
  out.begin_object();
  const auto [name, text] = shown(*all.front().key);
  out.key(name).string(text);
  out.key(list).begin_array();
  for (const auto& one : all) {
    out.begin_object();
    out.key(name).string(shown(*one.key).second);
    write_times(out, one.about);
    out.end_object();
  }
  out.end_array().end_object();
  answer_json(to, 200, std::move(out));
}

void show_secrets(call_ptr request, bool asymmetric) {
  const auto id = parse_endpoint_id(request->parameter);
  if (!id)
    return answer(*request, no_endpoint());
  ask_store(
      std::move(request), [id = *id, asymmetric](call& of, store::catalog& db) {
        const auto found = store::list_secrets(db, id, asymmetric);
        if (!found)
          return answer(of, no_endpoint());
        if (found->empty())
          return answer(
              of, asymmetric ? no_pair()
                             : not_found("the endpoint has no active secret"));
        answer_secrets(of, *found, asymmetric ? "public_keys" : "secrets");
      });
}

} // namespace

void get_secret(call_ptr request) {
  show_secrets(std::move(request), false);
}

void get_public_key(call_ptr request) {
  show_secrets(std::move(request), true);
}

void rotate_secret(call_ptr request) {
  if (auto refused = refuse_media_type(*request, {"application/json"}))
    return answer(*request, std::move(*refused));
  const auto id = parse_endpoint_id(request->parameter);
  if (!id)
    return answer(*request, no_endpoint());
  auto wanted = read_if_match(*request);
  if (auto* refused = std::get_if<problem>(&wanted))
    return answer(*request, std::move(*refused));
  auto read = read_rotation(*request);
  if (auto* refused = std::get_if<problem>(&read))
    return answer(*request, std::move(*refused));
  ask_store(std::move(request),
            [id = *id, to = std::get<rotation>(std::move(read)),
             version = std::get<0>(wanted)](call& of, store::catalog& db) {
              using verdict = store::secret_rotation::verdict;
              const auto done =
                  store::rotate_secret(db, id, to.fresh, to.grace, version);
              switch (done.what) {
              case verdict::no_endpoint:
                return answer(of, no_endpoint());
              case verdict::other_version:
                return answer(of, precondition_failed());
              case verdict::too_many:
                return answer(of, too_many_secrets());
              case verdict::no_room_for_text:
                return answer(of, no_text_secret());
              case verdict::rotated:
                break;
              }
              of.on->engine.changed();
              answer_rotated(of, done, to.fresh);
            });
}

} // namespace postrider::api
