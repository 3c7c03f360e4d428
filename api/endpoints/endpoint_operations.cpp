#include "api/openapi/bodies.hpp"
#include "api/openapi/operation.hpp"
#include "api/routes.hpp"
#include "core/health/health.hpp"
#include "core/limits/bottleneck.hpp"

namespace postrider::api {

namespace {

constexpr const char* retry_text = R"({"anyOf":[
{"type":"string","minLength":1,"maxLength":1024},
{"type":"array","items":{"type":"string"}},
{"type":"object","properties":{
"waits":{"type":"array","items":{"type":"string"}},
"max_attempts":{"type":"integer","minimum":1,"maximum":100},
"jitter":{"type":"string"},"max_age":{"type":"string"}},
"additionalProperties":false}]})";

constexpr const char* secret_text =
    R"({"type":"string","minLength":1,"maxLength":256})";

constexpr const char* auth_object = R"({"type":["object","null"],"properties":{
"type":{"type":"string"},"username":{"type":"string"},
"password":{"type":"string"},"token":{"type":"string"},
"token_url":{"type":"string"},"client_id":{"type":"string"},
"client_secret":{"type":"string"},"scope":{"type":"string"},
"audience":{"type":"string"},"client_auth":{"type":"string"}},
"additionalProperties":false})";

constexpr const char* certificate_object =
    R"({"type":["object","null"],"properties":{
"certificate":{"type":"string"},"key":{"type":"string"}},
"additionalProperties":false})";

constexpr const char* pattern_list =
    R"({"type":"array","minItems":1,)"
    R"("maxItems":100,"items":{"type":"string",)"
    R"("minLength":1,"maxLength":255}})";

} // namespace

const shape endpoint_body{
    "NewEndpoint",
    "Where to deliver what.",
    {{"tenant", an_own_id, "Whose it is.", always},
     {"uid", an_own_id, "Your own id of it, unique within the tenant."},
     {"url", R"({"type":"string","format":"uri","maxLength":2048})",
      "Where deliveries go. Addresses and ports that may not be called are "
      "refused.",
      always},
     {"types", pattern_list,
      "Which events it wants: types, patterns that end in `.*`, or `*`.",
      always},
     {"description", text_up_to(1024), ""},
     {"ordering", one_of({"none", "fifo"}),
      "`fifo`: first attempts in the order of the events, one at a time."},
     {"ordering_key", one_of({"endpoint", "event"}),
      "What is kept in order: all of the endpoint, or each `ordering_key` of "
      "its events by itself."},
     {"retry", retry_text,
      "A policy's name, or the waits between attempts: see "
      "docs/endpoints.md."},
     {"headers", some_headers, "Sent along with each delivery; at most 50."},
     {"max_in_flight", whole_number(1, 1000), "Requests at a time."},
     {"rate", number_from(0.001, 100'000), "Attempts a second."},
     {"retry_statuses", text_up_to(255),
      "Which statuses are tried again, such as `408,429,500-599`."},
     {"health_policy", one_of(health_policy_names()),
      "By what it is judged to be ill."},
     {"timeout_seconds", number_from(1, 60), "For a whole request."},
     {"connect_timeout_seconds", number_from(0.1, 60), ""},
     {"signature", a_text,
      "How deliveries are signed: `v1`, `v1 v1a`, or another sender's way, as "
      "docs/endpoints.md says."},
     {"auth", auth_object,
      "What the receiver asks for to know its caller: basic, bearer or OAuth2 "
      "client credentials."},
     {"client_certificate", certificate_object,
      "Shown to receivers that ask for one (mutual TLS), in PEM."},
     {"secret", secret_text,
      "Signs its deliveries: `whsec_` and base64, or for another sender's way "
      "any text. Made where none is given."}}};

const shape endpoint_change_body =
    patch_of(endpoint_body, "EndpointChange",
             "A merge patch (RFC 7396): what is absent stays, `null` is the "
             "default again.",
             {"tenant", "uid", "secret"});

const shape secret_change_body{
    "SecretChange",
    "",
    {{"secret", secret_text, "The new one; made where none is given."},
     {"scheme", one_of({"v1", "v1a"}), "Which kind of key; `v1` by default."},
     {"grace_seconds", whole_number(0, 30 * 24 * 3600),
      "How long those before it sign as well; a day by default."}}};

const shape reason_body{
    "Reason",
    "",
    {{"reason", text_up_to(500), "Kept with the endpoint and shown."}}};

namespace {

std::vector<member> health_members() {
  return {
      {"state", one_of({"healthy", "degraded", "suspended", "disabled"}), "",
       always},
      {"since", a_time, ""},
      {"cause", a_text, ""},
      {"origin", a_text, "Who said so."},
      {"reason", a_text, "What an operator gave as one."},
      {"trials_failed", a_count, "", always},
      {"next_trial_at", a_time, ""},
      {"suspended_since", a_time, ""},
      {"retire_at", a_time, "When it will be disabled."},
      {"not_before", a_time, "Until when its receiver wants to be left alone."},
      {"paused", a_flag, "", always},
      {"paused_at", a_time, ""},
      {"paused_reason", a_text, ""},
      {"releasing", a_flag, "What was held for it is going out.", always}};
}

std::vector<member> health_and_backlog() {
  auto out = health_members();
  out.insert(out.end(),
             {{"open", a_count, "Deliveries that have not ended."},
              {"open_at_least", a_count, "Instead, where there are very many."},
              {"held", a_count, ""},
              {"held_at_least", a_count, ""},
              {"oldest_held_at", a_time, ""}});
  out.push_back({"lag_seconds", a_number,
                 "How long the oldest due delivery has waited.", always});
  out.push_back(
      {"limited_by",
       or_null(one_of({bottleneck_names.begin() + 1, bottleneck_names.end()})),
       "What keeps deliveries waiting, sampled each second.", always});
  out.push_back({"remedy", a_text, "What to do about `limited_by`."});
  return out;
}

const shape endpoint_shown{
    "Endpoint",
    "",
    {{"id", id_of_kind("ep"), "", always},
     {"tenant", a_text, "", always},
     {"uid", a_text, ""},
     {"url", a_text, "", always},
     {"types", list_of(a_text), "", always},
     {"description", a_text, "", always},
     {"ordering", one_of({"none", "fifo"}), "", always},
     {"ordering_key", one_of({"endpoint", "event"}), "", always},
     {"retry", a_text, "", always},
     {"headers", some_headers, "Secret ones are masked.", always},
     {"max_in_flight", a_count, "", always},
     {"rate", or_null(a_number), "Null: none of its own.", always},
     {"retry_statuses", or_null(a_text), "Null: the usual ones.", always},
     {"health_policy", a_text, "", always},
     {"timeout_seconds", or_null(a_number), "Null: the node's.", always},
     {"connect_timeout_seconds", or_null(a_number), "Null: the node's.",
      always},
     {"signature", a_text, "", always},
     {"auth", auth_object, "Secret values are masked.", always},
     {"client_certificate", certificate_object, "Its key is masked.", always},
     {"health", object_of(health_members()), "", always},
     {"version", a_count, "As in the ETag.", always},
     {"created_at", a_time, "", always},
     {"updated_at", a_time, "", always},
     {"secret", a_text, "Shown this one time, when it is made."}}};

const shape endpoint_health_shown{"EndpointHealth", "", health_and_backlog()};

std::vector<member> one_live(std::string name) {
  return {{std::move(name), a_text, "", always},
          {"created_at", a_time, "", always},
          {"expires_at", or_null(a_time), "", always}};
}

const shape live_secrets{"Secrets",
                         "",
                         {{"secret", a_text, "The newest.", always},
                          {"secrets", list_of(object_of(one_live("secret"))),
                           "All that sign, newest first.", always}}};

const shape live_public_keys{
    "PublicKeys",
    "",
    {{"public_key", a_text, "The newest.", always},
     {"public_keys", list_of(object_of(one_live("public_key"))),
      "All that sign, newest first.", always}}};

const shape rotated_secret{
    "RotatedSecret",
    "",
    {{"secret", a_text, "The new one of `v1`."},
     {"public_key", a_text, "Of the new pair of `v1a`."},
     {"secrets",
      list_of(object_of({{"created_at", a_time, "", always},
                         {"expires_at", or_null(a_time), "", always}})),
      "All that sign, newest first.", always}}};

operation by_operator(void (*handle)(call_ptr), std::string_view id,
                      std::string_view summary) {
  return {.handle = handle,
          .id = id,
          .summary = summary,
          .body = &reason_body,
          .example = R"({"reason":"maintenance until noon"})",
          .may_be_empty = true,
          .answer = &endpoint_shown,
          .versioned = true};
}

} // namespace

std::vector<operation> endpoint_operations() {
  return {
      {.handle = post_endpoint,
       .id = "create_endpoint",
       .summary = "Make an endpoint",
       .body = &endpoint_body,
       .example = R"({"tenant":"acme","url":"https://shop.example/hooks",)"
                  R"("types":["order.*"]})",
       .statuses = {201},
       .answer = &endpoint_shown,
       .refusals = {{409, "uid_taken"},
                    {409, "tenant_quota"},
                    {422, "unknown_tenant"}}},
      {.handle = get_endpoints,
       .id = "list_endpoints",
       .summary = "List endpoints, newest first",
       .query = {{"tenant", an_own_id, ""},
                 {"type", a_text,
                  "Only those that want events of this type, also by a pattern "
                  "such as `order.*`."},
                 {"health",
                  one_of({"healthy", "degraded", "suspended", "disabled",
                          "paused"}),
                  ""}},
       .answer = &endpoint_shown,
       .page = true},
      {.handle = get_endpoint,
       .id = "get_endpoint",
       .summary = "Show an endpoint",
       .answer = &endpoint_shown,
       .versioned = true},
      {.handle = patch_endpoint,
       .id = "change_endpoint",
       .summary = "Change an endpoint",
       .body = &endpoint_change_body,
       .example = R"({"types":["order.*","refund.*"],"rate":null})",
       .answer = &endpoint_shown,
       .versioned = true,
       .refusals = {{503, "overloaded"}}},
      {.handle = delete_endpoint,
       .id = "delete_endpoint",
       .summary = "Delete an endpoint",
       .about = "Its open deliveries are cancelled, on record.",
       .statuses = {204},
       .versioned = true},
      {.handle = rotate_secret,
       .id = "rotate_secret",
       .summary = "Give an endpoint a new secret",
       .about = "Those before it go on signing for a while, so that receivers "
                "can change over.",
       .body = &secret_change_body,
       .example = R"({"grace_seconds":3600})",
       .may_be_empty = true,
       .answer = &rotated_secret,
       .versioned = true,
       .refusals = {{409, "too_many_secrets"}}},
      {.handle = get_secret,
       .id = "get_secret",
       .summary = "Show the secrets of an endpoint",
       .answer = &live_secrets,
       .refusals = {{409, "secret_locked"}}},
      {.handle = get_public_key,
       .id = "get_public_key",
       .summary = "Show by what receivers verify `v1a` signatures",
       .answer = &live_public_keys,
       .refusals = {{409, "secret_locked"}}},
      {.handle = get_endpoint_health,
       .id = "get_endpoint_health",
       .summary = "Show how an endpoint is and what waits for it",
       .answer = &endpoint_health_shown},
      by_operator(pause_endpoint, "pause_endpoint",
                  "Hold what comes for an endpoint"),
      by_operator(resume_endpoint, "resume_endpoint",
                  "Let out what was held by a pause"),
      by_operator(disable_endpoint, "disable_endpoint",
                  "Keep and send nothing for an endpoint"),
      by_operator(enable_endpoint, "enable_endpoint",
                  "Take an endpoint for healthy again"),
  };
}

} // namespace postrider::api
