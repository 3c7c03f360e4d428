#include "api/svix/views.hpp"

#include "api/common/rfc3339.hpp"
#include "api/common/views.hpp"
#include "core/json/json_text.hpp"
#include "core/public_id.hpp"

#include <cmath>

namespace postrider::api::svix {

namespace {

/// What is made here of an application without an `uid`.
constexpr std::string_view made_id = "app_";

void write_text(json_writer& out, std::string_view name,
                std::string_view text) {
  out.key(name);
  text.empty() ? out.null() : out.string(text);
}

void write_rate(json_writer& out, const std::optional<double>& rate) {
  for (const auto name : {"throttleRate", "rateLimit"}) {
    out.key(name);
    rate ? out.number(std::llround(std::ceil(*rate))) : out.null();
  }
}

struct status {
  int number;
  std::string_view text;
};

status status_of(const store::attempt_row& row) {
  if (row.outcome == "succeeded")
    return {0, "success"};
  if (row.outcome == "cancelled")
    return {4, "canceled"};
  return {2, "fail"};
}

} // namespace

void show_app(json_writer& out, const store::tenant_row& row) {
  out.note_owner(row.id);
  const auto created_at = to_rfc3339(row.created_at);
  out.begin_object();
  out.key("id").string(row.id);
  write_text(out, "uid", row.id.starts_with(made_id) ? "" : row.id);
  out.key("name").string(row.name);
  write_rate(out, row.limits.rate);
  out.key("metadata").begin_object().end_object();
  out.key("createdAt").string(created_at);
  out.key("updatedAt").string(created_at);
  out.end_object();
}

void show_endpoint(json_writer& out, const store::endpoint_row& row) {
  out.note_owner(row.tenant);
  out.begin_object();
  out.key("id").string(endpoint_public_id(row.id));
  write_text(out, "uid", row.uid);
  out.key("url").string(row.url);
  out.key("description").string(row.description);
  out.key("disabled").boolean(row.health.state == health_state::disabled);
  out.key("filterTypes");
  if (row.types == std::vector<std::string>{"*"}) {
    out.null();
  } else {
    out.begin_array();
    for (const auto& type : row.types)
      out.string(type);
    out.end_array();
  }
  out.key("channels").null();
  write_rate(out, row.rate);
  out.key("metadata").begin_object().end_object();
  out.key("version").number(1);
  out.key("createdAt").string(to_rfc3339(row.created_at));
  out.key("updatedAt").string(to_rfc3339(row.updated_at));
  out.end_object();
}

void show_message(json_writer& out, const store::event_row& row,
                  const std::optional<std::string>& payload) {
  out.note_owner(row.tenant);
  out.begin_object();
  out.key("id").string(event_public_id(row.id));
  write_text(out, "eventId", row.key.starts_with(header_key) ? "" : row.key);
  out.key("eventType").string(row.type);
  out.key("channels").null();
  out.key("tags").null();
  out.key("payload");
  if (!payload)
    out.begin_object().end_object();
  else if (std::holds_alternative<json_value>(read_json(*payload)))
    out.raw(*payload);
  else
    out.string(*payload);
  out.key("timestamp").string(to_rfc3339(row.accepted_at));
  out.end_object();
}

void show_attempt(json_writer& out, const store::attempt_row& row,
                  bool with_content) {
  out.note_owner(row.tenant);
  const auto [number, text] = status_of(row);
  out.begin_object();
  out.key("id").string(attempt_public_id(row.delivery, row.number));
  out.key("endpointId").string(endpoint_public_id(row.endpoint));
  out.key("msgId").string(event_public_id(row.event));
  out.key("url").string(origin_of(row.url));
  out.key("response").string(with_content ? row.response : "");
  out.key("responseStatusCode").number(row.status.value_or(0));
  out.key("responseDurationMs").number(row.duration.count());
  out.key("status").number(number);
  out.key("statusText").string(text);
  out.key("triggerType").number(0);
  out.key("timestamp").string(to_rfc3339(row.ended_at));
  out.end_object();
}

} // namespace postrider::api::svix
