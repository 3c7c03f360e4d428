#include "api/common/etag.hpp"
#include "api/common/rfc3339.hpp"
#include "api/common/warnings.hpp"
#include "api/endpoints/endpoint_answer.hpp"
#include "api/endpoints/secret_body.hpp"
#include "api/openapi/bodies.hpp"
#include "api/openapi/components.hpp"
#include "api/routes.hpp"
#include "store/catalog/endpoints/secrets.hpp"

#include <algorithm>

namespace postrider::api {

namespace {

problem too_many_secrets() {
  return {409, "too_many_secrets",
          "the endpoint already has five active secrets: wait for the oldest "
          "to expire, or expire them all with grace_seconds 0"};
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

void write_rotation(json_writer& out, const store::secret_rotation& done) {
  out.key("secrets").begin_array();
  for (const auto& one : done.live) {
    out.begin_object();
    write_times(out, one);
    out.end_object();
  }
  out.end_array();
  write_warnings(out, done.warnings);
}

void answer_rotated(call& to, const store::secret_rotation& done) {
  json_writer out;
  const auto [name, text] = shown(done.stored);
  out.begin_object().key(name).string(text);
  write_rotation(out, done);
  out.end_object();
  answer_json(to, 200, std::move(out), {{"ETag", etag_of(done.version)}});
}

void answer_preview(call& to, const store::secret_rotation& done) {
  json_writer out;
  out.begin_object();
  write_rotation(out, done);
  out.end_object();
  answer_json(to, 200, std::move(out));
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
  ask_store_by_id(
      std::move(request), parse_endpoint_id, no_endpoint,
      [asymmetric](call& of, store::catalog& db, const uuid& id) {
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
              const auto done = to.dry_run
                                    ? store::preview_rotation(db, id, to.fresh,
                                                              to.grace, version)
                                    : store::rotate_secret(db, id, to.fresh,
                                                           to.grace, version);
              switch (done.what) {
              case verdict::no_endpoint:
                return answer(of, no_endpoint());
              case verdict::other_version:
                return answer(of, precondition_failed());
              case verdict::too_many:
                return answer(of, too_many_secrets());
              case verdict::no_room_for_text:
                return answer(
                    of, invalid_field("/secret", "bad_secret", done.refusal));
              case verdict::rotated:
                break;
              }
              if (to.dry_run)
                return answer_preview(of, done);
              of.on->engine.changed();
              answer_rotated(of, done);
            });
}

std::vector<member> one_live(std::string name) {
  return {{std::move(name), a_text, "", always},
          {"created_at", a_time, "", always},
          {"expires_at", or_null(a_time), "", always}};
}

const shape live_secrets{"Secrets",
                         "",
                         {{"secret", a_text, "The newest key.", always},
                          {"secrets", list_of(object_of(one_live("secret"))),
                           "All active keys, newest first.", always}}};

const shape live_public_keys{
    "PublicKeys",
    "",
    {{"public_key", a_text, "The newest key.", always},
     {"public_keys", list_of(object_of(one_live("public_key"))),
      "All active keys, newest first.", always}}};

const shape rotated_secret{
    "RotatedSecret",
    "",
    {{"secret", a_text, "The new secret, for `v1`."},
     {"public_key", a_text, "The new public key, for `v1a`."},
     {"secrets",
      list_of(object_of({{"created_at", a_time, "", always},
                         {"expires_at", or_null(a_time), "", always}})),
      "All active keys, newest first.", always},
     {"warnings", list_of(one_fault()),
      "Headers with only one signature, which switch to the new secret at "
      "once (`no_grace_period`) or when the grace period ends "
      "(`new_secret_delayed`)."}}};

} // namespace

std::vector<route> secret_routes() {
  return {
      {"GET", "/v1/endpoints/{id}/secret", get_secret, scope::manage,
       belongs::to_endpoint,
       operation{.id = "get_secret",
                 .summary = "Get an endpoint's signing secrets",
                 .answer = &live_secrets,
                 .refusals = {{409, "secret_locked"}}}},
      {"GET", "/v1/endpoints/{id}/public-key", get_public_key, scope::read,
       belongs::to_endpoint,
       operation{.id = "get_public_key",
                 .summary = "Get the public keys that verify `v1a` signatures",
                 .answer = &live_public_keys,
                 .refusals = {{409, "secret_locked"}}}},
      {"POST", "/v1/endpoints/{id}/secret/rotate", rotate_secret, scope::manage,
       belongs::to_endpoint,
       operation{
           .id = "rotate_secret",
           .summary = "Rotate an endpoint's signing secret",
           .about = "Previous secrets remain active for a grace period so that "
                    "receivers can migrate, unless the signature scheme "
                    "carries only one signature.",
           .body = &secret_change_body,
           .body_restricts = true,
           .example = R"({"grace_seconds":3600})",
           .may_be_empty = true,
           .answer = &rotated_secret,
           .versioned = true,
           .refusals = {{409, "too_many_secrets"},
                        {409, "upgrade_in_progress"}}}},
  };
}

} // namespace postrider::api
