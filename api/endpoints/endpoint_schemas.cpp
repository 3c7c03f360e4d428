#include "api/endpoints/endpoint_schemas.hpp"

#include "api/openapi/bodies.hpp"
#include "api/openapi/components.hpp"
#include "api/problems/condition_view.hpp"
#include "core/endpoint_field_table.hpp"
#include "core/profile.hpp"

namespace postrider::api {

namespace {

constexpr const char* retry_text = R"({"anyOf":[
{"type":"string","minLength":1,"maxLength":1024},
{"type":"array","items":{"type":"string"}},
{"type":"object","properties":{
"waits":{"type":"array","items":{"type":"string"}},
"max_attempts":{"anyOf":[{"type":"integer","minimum":1,"maximum":100},
{"type":"string","enum":["unlimited"]}]},
"on":{"type":"object",
"additionalProperties":{"type":"array","items":{"type":"string"}}},
"jitter":{"type":"string"},"max_age":{"type":"string"}},
"additionalProperties":false}]})";

constexpr const char* ordering_key_text = R"({"anyOf":[
{"type":"string","enum":["endpoint","event"]},
{"type":"string","pattern":"^header:.|^json:/","maxLength":255}]})";

constexpr const char* members_object =
    R"({"type":"object","additionalProperties":{"type":["string","null"]}})";

constexpr const char* batch_object = R"({"type":"object","properties":{
"max_events":{"type":["integer","null"],"minimum":1,"maximum":1000},
"max_bytes":{"type":["integer","null"],"minimum":1024,"maximum":16777216},
"max_wait_ms":{"type":["integer","null"],"minimum":0,"maximum":60000}},
"additionalProperties":false})";

const char* object_schema(text_kind kind) {
  return kind == text_kind::members ? members_object
         : kind == text_kind::batch ? batch_object
                                    : R"({"type":"object"})";
}

constexpr const char* secret_text =
    R"({"type":"string","minLength":1,"maxLength":256})";

constexpr const char* auth_object = R"({"type":["object","null"],"properties":{
"type":{"type":"string"},"username":{"type":"string"},
"password":{"type":"string"},"token":{"type":"string"},
"token_url":{"type":"string"},"client_id":{"type":"string"},
"client_secret":{"type":"string"},"scope":{"type":"string"},
"audience":{"type":"string"},"client_auth":{"type":"string"},
"access_key_id":{"type":"string"},"secret_access_key":{"type":"string"},
"session_token":{"type":"string"}},
"additionalProperties":false})";

constexpr const char* certificate_object =
    R"({"type":["object","null"],"properties":{
"certificate":{"type":"string"},"key":{"type":"string"}},
"additionalProperties":false})";

constexpr const char* pattern_list =
    R"({"type":"array","minItems":1,)"
    R"("maxItems":100,"items":{"type":"string",)"
    R"("minLength":1,"maxLength":255}})";

/// A built-in name, or a declared one.
std::string profile_schema(int max_length) {
  std::vector<std::string_view> names;
  names.reserve(built_in_profiles().size());
  for (const auto& entry : built_in_profiles())
    names.emplace_back(entry.first);
  return R"({"anyOf":[)" + one_of(names) + "," + text_up_to(max_length) + "]}";
}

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
  else if (field.kind == text_kind::policy) // or a declared one
    out.schema =
        R"({"anyOf":[)" + one_of(field.choices) + "," + text_up_to(max) + "]}";
  else if (field.name == "profile")
    out.schema = or_null(profile_schema(max));
  else if (!field.choices.empty())
    out.schema = one_of(field.choices);
  else if (field.kind == text_kind::plain)
    out.schema = free_text_up_to(max);
  else if (field.kind == text_kind::url)
    out.schema = R"({"type":"string","format":"uri","maxLength":)"
                 + std::to_string(max) + "}";
  else if (field.is_object())
    out.schema = object_schema(field.kind);
  else if (field.kind == text_kind::retry)
    out.schema = retry_text;
  else if (field.kind == text_kind::ordering_key)
    out.schema = ordering_key_text;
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
  else if (field.is_object())
    out.schema = object_schema(field.kind);
  else if (field.kind == text_kind::ordering_key)
    out.schema = ordering_key_text;
  else if (field.name == "profile")
    out.schema = profile_schema(static_cast<int>(field.max));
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
    "A webhook or broker URL with its subscriptions and delivery settings.",
    with_fields(
        direction::request,
        {{"tenant", an_own_id, "Required unless the API key has a tenant."},
         {"uid", an_own_id, "Client-assigned id, unique within the tenant."}},
        {{"auth", auth_object,
          "Authentication to the receiver: basic, bearer or OAuth2 client "
          "credentials; aws for SQS."},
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
             {"tenant", "uid", "secret"},
             {read_only("id", id_of_kind("ep")), read_only("tenant", an_own_id),
              read_only("uid", an_own_id),
              read_only("health", object_of(health_members())),
              read_only("condition", condition_schema()),
              read_only("draining_since", a_time), read_only("managed", a_flag),
              read_only("version", a_count), read_only("created_at", a_time),
              read_only("updated_at", a_time),
              read_only("warnings", list_of(one_fault()))});

const shape secret_change_body{
    "SecretChange",
    "",
    {{"secret", secret_text, "The new secret. Generated if omitted."},
     {"scheme", one_of({"v1", "v1a"}),
      "The signature scheme whose key to rotate. Defaults to `v1`."},
     {"grace_seconds", whole_number(0, 30 * 24 * 3600),
      "How long previous secrets remain active. Defaults to one day."},
     {"dry_run", a_flag,
      "Only return `secrets` and `warnings` as they would be."}}};

const shape reason_body{"Reason",
                        "",
                        {{"reason", free_text_up_to(500),
                          "Stored and returned with the endpoint."}}};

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
          {"paused_by_portal", a_flag,
           "Present if a portal link paused it, so that one may resume it."},
          {"releasing", a_flag,
           "Whether the backlog of held deliveries is draining.", always}};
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
         // Generators would name it like the schema `EndpointHealth`.
         {"health",
          object_of(health_members()).insert(1, R"("title":"HealthSummary",)"),
          "The state of its circuit breaker.", always},
         {"condition", condition_schema(),
          "Whether it receives its events. The ETag does not cover it.",
          always},
         {"managed", a_flag,
          "Whether a configuration file declares it. Applying the file reverts "
          "other changes.",
          always},
         {"version", a_count, "Resource version, as in the ETag.", always},
         {"created_at", a_time, "", always},
         {"updated_at", a_time, "", always},
         {"draining_since", a_time,
          "Set if it will be deleted once its deliveries have finished."},
         {"secret", a_text, "The signing secret, included only on creation."},
         {"warnings", list_of(one_fault()),
          "Probable mistakes, included only when it is saved."}})};

} // namespace postrider::api
