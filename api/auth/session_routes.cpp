#include "api/common/views.hpp"
#include "api/portal/endpoint_rules.hpp"
#include "api/portal/links.hpp"
#include "api/routes.hpp"
#include "store/catalog/access/api_keys.hpp"
#include "store/catalog/tenants/tenants.hpp"

namespace postrider::api {

namespace {

const shape session_shown{
    "Session",
    "",
    {{"scopes", list_of(one_of({"ingest", "read", "manage", "admin"})),
      "Every effective scope.", always},
     {"tenant", or_null(a_text), "", always},
     {"tenant_name", or_null(a_text), "", always},
     {"portal", a_flag, "Whether the caller is a portal token.", always},
     {"read_only", a_flag, "Whether `read` is the only scope.", always},
     {"expires_at", or_null(a_time), "", always},
     {"endpoint_fields", or_null(list_of(a_text)),
      "The endpoint fields that a portal token may set; null for an API key.",
      always},
     {"endpoint_defaults", R"({"type":"object"})",
      "For a portal token: the default profile's values of those fields, "
      "except `headers`."},
     {"branding",
      object_of({{"name", or_null(a_text), "", always},
                 {"color", or_null(a_text), "`#rrggbb`.", always},
                 {"logo", or_null(a_text), "A `data:` URL.", always}}),
      "", always}}};

void write_text_or_null(json_writer& out, std::string_view name,
                        std::string_view text) {
  out.key(name);
  text.empty() ? out.null() : out.string(text);
}

/// Empty if the caller's key does not expire.
std::string session_expiry(store::catalog& db, const access& who) {
  if (who.portal)
    if (const auto link = store::find_portal_link(db, who.portal->link))
      return to_rfc3339(link->expires_at);
  if (who.key)
    if (const auto key = store::find_api_key(db, *who.key);
        key && key->expires_at)
      return to_rfc3339(*key->expires_at);
  return {};
}

void write_settable_fields(json_writer& out, const access& who) {
  out.key("endpoint_fields");
  if (!who.portal) {
    out.null();
    return;
  }
  out.begin_array();
  if (!who.portal->read_only)
    for (const auto field : portal_endpoint_fields)
      out.string(field);
  out.end_array();
}

void answer_session(call& to, store::catalog& db) {
  const auto& who = to.who;
  const auto tenant =
      who.tenant ? store::find_tenant(db, *who.tenant) : std::nullopt;
  json_writer out;
  out.begin_object().key("scopes").begin_array();
  for (const auto one : all_scopes)
    if (who.may.allow(one))
      out.string(to_string(one));
  out.end_array();
  write_text_or_null(out, "tenant", who.tenant.value_or(""));
  write_text_or_null(out, "tenant_name", tenant ? tenant->name : "");
  out.key("portal").boolean(who.portal.has_value());
  out.key("read_only")
      .boolean(!who.may.allow(scope::manage) && !who.may.allow(scope::ingest));
  write_text_or_null(out, "expires_at", session_expiry(db, who));
  write_settable_fields(out, who);
  if (who.portal)
    write_profile_fields(out.key("endpoint_defaults"),
                         portal_defaults(to.on->options.policies));
  const auto& branding = to.on->options.portal;
  out.key("branding").begin_object();
  write_text_or_null(out, "name", branding.name);
  write_text_or_null(out, "color", branding.color);
  write_text_or_null(out, "logo", branding.logo);
  out.end_object().end_object();
  answer_json(to, 200, std::move(out));
}

void get_session(call_ptr request) {
  ask_store(std::move(request), answer_session);
}

} // namespace

std::vector<route> session_routes() {
  return {
      {"GET", "/v1/session", get_session, scope::read, belongs::to_caller,
       operation{.id = "get_session",
                 .summary = "Describe the caller's API key or portal token",
                 .answer = &session_shown}},
      {"DELETE", "/v1/session", sign_out, scope::read, belongs::to_caller,
       operation{.id = "end_session",
                 .summary = "Revoke the caller's portal token",
                 .statuses = {204},
                 .refusals = {{409, "wrong_state"}}}},
  };
}

} // namespace postrider::api
