#include "api/sources/webhook_body.hpp"

#include "api/common/warnings.hpp"
#include "api/openapi/components.hpp"
#include "api/problems/condition_view.hpp"
#include "api/sources/webhook_settings.hpp"
#include "sources/webhook/keys.hpp"

namespace postrider::api {

namespace {

constexpr int max_secret_size = 1024;
constexpr int max_grace_seconds = 30 * 24 * 3600;

} // namespace

std::vector<member> webhook_source_members() {
  std::vector<member> out{
      {"tenant", an_own_id, "The tenant whose events it publishes."},
      {"path", a_text, "Where the provider posts to."}};
  for (auto& one : webhook_setting_members())
    out.push_back(std::move(one));
  out.insert(out.end(),
             {{"effective_max_body_bytes", a_count,
               "The largest body that this node accepts."},
              {"previous_secret_expires_at", a_time,
               "Until when the replaced secret is also accepted."},
              {"managed", a_flag, "Whether a configuration file declares it."},
              {"created_at", a_time, ""},
              {"updated_at", a_time, ""},
              {"warnings", list_of(one_fault()),
               "Probable mistakes, included only when it is saved."}});
  return out;
}

const shape& webhook_source_body() {
  static const shape body = [] {
    std::vector<member> members{
        {"tenant", an_own_id, "Required unless the API key has a tenant."},
        {"secret", text_up_to(max_secret_size),
         "As the provider shows it. Never returned; if omitted, an existing "
         "source keeps its own."},
        {"grace_seconds", whole_number(0, max_grace_seconds),
         "How long the replaced secret is also accepted; by default 24 hours. "
         "Without a new secret, it can only shorten that time."},
        {"kind", one_of({webhook_kind}), ""}};
    for (auto& one : webhook_setting_members()) {
      one.always = one.name == "provider";
      members.push_back(std::move(one));
    }
    members.insert(members.end(),
                   {read_only("id", an_own_id), read_only("path", a_text),
                    read_only("previous_secret_expires_at", a_time),
                    read_only("effective_max_body_bytes", a_count),
                    read_only("managed", a_flag),
                    read_only("condition", condition_schema()),
                    read_only("created_at", a_time),
                    read_only("updated_at", a_time),
                    read_only("warnings", list_of(one_fault()))});
    return shape{"WebhookSource",
                 "A source that receives a provider's webhooks. Omitted "
                 "settings get their defaults.",
                 std::move(members)};
  }();
  return body;
}

store::webhook_source_definition read_webhook_source(object_reader& body,
                                                     faults& found) {
  store::webhook_source_definition out;
  out.tenant = body.id("tenant").value_or("");
  body.check_id("tenant", out.tenant);
  if (body.keyword("kind").value_or("webhook") != webhook_kind)
    body.fail("kind", "unknown_value",
              "must be webhook; outbox sources are declared in a node's "
              "configuration");
  const auto settings = read_webhook_settings(body, found);
  json_writer stored;
  write_webhook_settings(stored.begin_object(), settings);
  out.settings = stored.end_object().take();
  out.secret = body.token("secret", max_secret_size);
  if (out.secret) {
    out.secret = webhook::normalized_secret(settings.from, *out.secret);
    if (const auto error = webhook::secret_error(settings.from, *out.secret);
        !error.empty())
      body.fail("secret", "bad_secret", std::string{error});
    else if (const auto why = settings.scheme.key_error(*out.secret))
      body.fail("secret", "bad_secret", *why);
  }
  if (const auto grace = body.whole_seconds("grace_seconds", max_grace_seconds))
    out.grace = std::chrono::seconds{*grace};
  return out;
}

std::optional<webhook::settings> parse_stored_settings(std::string_view json) {
  const auto read = read_json(json);
  const auto* object = std::get_if<json_value>(&read);
  if (!object || object->kind != json_kind::object)
    return std::nullopt;
  faults found;
  object_reader body{*object, webhook_source_body().names(), found};
  auto out = read_webhook_settings(body, found);
  if (!found.empty())
    return std::nullopt;
  return out;
}

void write_webhook_source(json_writer& out,
                          const store::webhook_source_row& row,
                          const api_options& node,
                          const std::vector<fault>& warnings) {
  out.begin_object();
  out.key("id").string(row.id);
  out.key("kind").string(webhook_kind);
  out.owner(row.tenant);
  out.key("path").string("/in/" + row.id);
  if (const auto settings = parse_stored_settings(row.settings)) {
    write_webhook_settings(out, *settings);
    out.key("effective_max_body_bytes")
        .number(static_cast<std::int64_t>(body_limit_of(*settings, node)));
  }
  if (row.previous_until)
    out.key("previous_secret_expires_at")
        .string(to_rfc3339(*row.previous_until));
  out.key("managed").boolean(row.managed);
  out.key("created_at").string(to_rfc3339(row.created_at));
  out.key("updated_at").string(to_rfc3339(row.updated_at));
  write_condition(out, row.diagnosis, audience::operators);
  write_warnings(out, warnings);
  out.end_object();
}

std::vector<fault> webhook_source_warnings(std::string_view stored_settings,
                                           std::size_t max_incoming_body) {
  const auto settings = parse_stored_settings(stored_settings);
  if (!settings
      || static_cast<std::size_t>(settings->max_body_bytes)
             <= max_incoming_body)
    return {};
  return {{"/max_body_bytes", "out_of_range",
           "exceeds the node's limit of " + std::to_string(max_incoming_body)
               + " bytes, which applies instead (incoming.max_body, at most a "
                 "quarter of api.max_buffered_bytes)"}};
}

} // namespace postrider::api
