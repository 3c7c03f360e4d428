#include "api/openapi/bodies.hpp"
#include "api/openapi/operation.hpp"
#include "api/routes.hpp"
#include "core/endpoint_field_table.hpp"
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

template <class T>
member request_field(const endpoint_field& field) {
  const auto max = static_cast<int>(field.max);
  member out{std::string{field.name}, text_up_to(max),
             std::string{field.help} + ".", field.required};
  if (std::is_same_v<T, std::vector<header>>)
    out.schema = some_headers;
  else if (std::is_same_v<T, std::vector<std::string>>)
    out.schema = pattern_list;
  else if (std::is_same_v<T, bool>)
    out.schema = a_flag;
  else if (std::is_same_v<T, int>)
    out.schema = whole_number(static_cast<int>(field.min), max);
  else if (!std::is_same_v<T, std::string>)
    out.schema = number_from(field.min, field.max);
  else if (!field.choices.empty())
    out.schema = one_of(field.choices);
  else if (field.kind == text_kind::url)
    out.schema = R"({"type":"string","format":"uri","maxLength":)"
                 + std::to_string(max) + "}";
  else if (field.kind == text_kind::retry)
    out.schema = retry_text;
  else if (field.kind == text_kind::signature)
    out.schema = a_text;
  return out;
}

template <class T>
member response_field(const endpoint_field& field) {
  member out{std::string{field.name}, a_number, "", always};
  if (std::is_same_v<T, std::vector<header>>)
    return {out.name, some_headers, "Sensitive header values are masked.",
            always};
  if (std::is_same_v<T, std::vector<std::string>>)
    out.schema = list_of(a_text);
  else if (std::is_same_v<T, bool>)
    out.schema = a_flag;
  else if (std::is_same_v<T, int> && field.min >= 0)
    out.schema = a_count;
  else if (std::is_same_v<T, std::string>)
    out.schema =
        field.kind == text_kind::choice ? one_of(field.choices) : a_text;
  if (field.nullable()) {
    out.schema = or_null(out.schema);
    out.about.append("Null if ").append(field.null_if).append(".");
  }
  return out;
}

enum class direction : std::uint8_t { request, response };

/// Puts the rows of the field table between `first` and `last`.
std::vector<member> with_fields(direction use, std::vector<member> first,
                                const std::vector<member>& last) {
  const auto add = [&]<class T>(const endpoint_field& field,
                                const std::optional<T>&) {
    first.push_back(use == direction::request ? request_field<T>(field)
                                              : response_field<T>(field));
  };
  for_each_endpoint_field(add, endpoint_fields{});
  first.insert(first.end(), last.begin(), last.end());
  return first;
}

} // namespace

const shape endpoint_body{
    "NewEndpoint",
    "A webhook URL with its subscriptions and delivery settings.",
    with_fields(
        direction::request,
        {{"tenant", an_own_id, "The tenant that owns the endpoint.", always},
         {"uid", an_own_id, "Client-assigned id, unique within the tenant."}},
        {{"auth", auth_object,
          "Authentication to the receiver: basic, bearer or OAuth2 client "
          "credentials."},
         {"client_certificate", certificate_object,
          "PEM client certificate and key for mutual TLS."},
         {"secret", secret_text,
          "Signing secret: `whsec_` followed by base64, or any text for a "
          "custom "
          "signature scheme. Generated if omitted."}})};

const shape endpoint_change_body =
    patch_of(endpoint_body, "EndpointChange",
             "A JSON merge patch (RFC 7396): omitted fields are unchanged and "
             "`null` restores the default.",
             {"tenant", "uid", "secret"});

const shape secret_change_body{
    "SecretChange",
    "",
    {{"secret", secret_text, "The new secret. Generated if omitted."},
     {"scheme", one_of({"v1", "v1a"}),
      "The signature scheme whose key to rotate. Defaults to `v1`."},
     {"grace_seconds", whole_number(0, 30 * 24 * 3600),
      "How long previous secrets remain active. Defaults to one day."}}};

const shape reason_body{
    "Reason",
    "",
    {{"reason", text_up_to(500), "Stored and returned with the endpoint."}}};

namespace {

std::vector<member> health_members() {
  return {{"state", one_of({"healthy", "degraded", "suspended", "disabled"}),
           "", always},
          {"since", a_time, ""},
          {"cause", a_text, ""},
          {"origin", a_text, "Who or what set the state."},
          {"reason", a_text, "The reason given by an operator."},
          {"trials_failed", a_count, "", always},
          {"next_trial_at", a_time, ""},
          {"suspended_since", a_time, ""},
          {"retire_at", a_time,
           "When the endpoint will be disabled automatically."},
          {"not_before", a_time,
           "End of the pause that the receiver requested with `Retry-After`."},
          {"paused", a_flag, "", always},
          {"paused_at", a_time, ""},
          {"paused_reason", a_text, ""},
          {"releasing", a_flag,
           "Whether the backlog of held deliveries is draining.", always}};
}

std::vector<member> health_and_backlog() {
  auto out = health_members();
  out.insert(
      out.end(),
      {{"open", a_count, "Number of pending deliveries."},
       {"open_at_least", a_count,
        "A lower bound that replaces `open` if there are too many to count."},
       {"held", a_count, ""},
       {"held_at_least", a_count, ""},
       {"oldest_held_at", a_time, ""}});
  out.push_back({"lag_seconds", a_number,
                 "How long the oldest due delivery has waited.", always});
  out.push_back(
      {"limited_by",
       or_null(one_of({bottleneck_names.begin() + 1, bottleneck_names.end()})),
       "The current delivery bottleneck, sampled every second.", always});
  out.push_back({"remedy", a_text, "Suggested fix for `limited_by`."});
  return out;
}

const shape endpoint_shown{
    "Endpoint", "",
    with_fields(
        direction::response,
        {{"id", id_of_kind("ep"), "", always},
         {"tenant", a_text, "", always},
         {"uid", a_text, ""}},
        {{"auth", auth_object, "Secret values are masked.", always},
         {"client_certificate", certificate_object,
          "The private key is masked.", always},
         {"health", object_of(health_members()), "", always},
         {"version", a_count, "Resource version, as in the ETag.", always},
         {"created_at", a_time, "", always},
         {"updated_at", a_time, "", always},
         {"secret", a_text,
          "The signing secret, included only on creation."}})};

const shape endpoint_health_shown{"EndpointHealth", "", health_and_backlog()};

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
      "All active keys, newest first.", always}}};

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
       .summary = "Create an endpoint",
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
                  "Only endpoints subscribed to this event type, directly or "
                  "through a pattern such as `order.*`."},
                 {"health",
                  one_of({"healthy", "degraded", "suspended", "disabled",
                          "paused"}),
                  ""}},
       .answer = &endpoint_shown,
       .page = true},
      {.handle = get_endpoint,
       .id = "get_endpoint",
       .summary = "Get an endpoint",
       .answer = &endpoint_shown,
       .versioned = true},
      {.handle = patch_endpoint,
       .id = "change_endpoint",
       .summary = "Update an endpoint",
       .body = &endpoint_change_body,
       .example = R"({"types":["order.*","refund.*"],"rate":null})",
       .answer = &endpoint_shown,
       .versioned = true,
       .refusals = {{503, "overloaded"}}},
      {.handle = delete_endpoint,
       .id = "delete_endpoint",
       .summary = "Delete an endpoint",
       .about = "Pending deliveries are recorded as cancelled.",
       .statuses = {204},
       .versioned = true},
      {.handle = rotate_secret,
       .id = "rotate_secret",
       .summary = "Rotate an endpoint's signing secret",
       .about = "Previous secrets remain active for a grace period so that "
                "receivers can migrate.",
       .body = &secret_change_body,
       .example = R"({"grace_seconds":3600})",
       .may_be_empty = true,
       .answer = &rotated_secret,
       .versioned = true,
       .refusals = {{409, "too_many_secrets"}}},
      {.handle = get_secret,
       .id = "get_secret",
       .summary = "Get an endpoint's signing secrets",
       .answer = &live_secrets,
       .refusals = {{409, "secret_locked"}}},
      {.handle = get_public_key,
       .id = "get_public_key",
       .summary = "Get the public keys that verify `v1a` signatures",
       .answer = &live_public_keys,
       .refusals = {{409, "secret_locked"}}},
      {.handle = get_endpoint_health,
       .id = "get_endpoint_health",
       .summary = "Get an endpoint's health and backlog",
       .answer = &endpoint_health_shown},
      by_operator(pause_endpoint, "pause_endpoint",
                  "Pause an endpoint and hold its deliveries"),
      by_operator(resume_endpoint, "resume_endpoint",
                  "Resume an endpoint and release held deliveries"),
      by_operator(disable_endpoint, "disable_endpoint",
                  "Disable an endpoint: stop queuing and sending deliveries"),
      by_operator(enable_endpoint, "enable_endpoint",
                  "Enable an endpoint and reset its circuit breaker"),
  };
}

} // namespace postrider::api
