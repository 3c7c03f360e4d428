#include "api/svix/views.hpp"

#include "api/common/rfc3339.hpp"
#include "api/common/views.hpp"
#include "api/svix/channel_filter.hpp"
#include "core/crypto/base64.hpp"
#include "core/crypto/signature.hpp"
#include "core/destination.hpp"
#include "core/event_key.hpp"
#include "core/http/redirect.hpp"
#include "core/json/json_text.hpp"
#include "core/public_id.hpp"
#include "core/svix_id.hpp"
#include "store/catalog/events/withheld.hpp"

#include <cmath>

namespace postrider::api::svix {

namespace {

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

/// `state` is an attempt's outcome or a delivery's state.
void write_status(json_writer& out, std::string_view state,
                  view_options options) {
  const auto write = [&](int number, std::string_view text) {
    out.key("status").number(number).key("statusText").string(text);
  };
  if (state == "cancelled" && options.expanded_statuses)
    write(4, "canceled");
  else if (state == "succeeded" || state == "cancelled")
    write(0, "success");
  else if (state == "failed")
    write(2, "fail");
  else
    write(1, "pending");
}

void write_delivery_fields(json_writer& out, const store::delivery_row& row,
                           view_options options) {
  write_status(out, to_string(row.state), options);
  write_text(out, "nextAttempt", row.due_at ? to_rfc3339(*row.due_at) : "");
}

void write_endpoint_fields(json_writer& out, const store::endpoint_row& row) {
  out.note_owner(row.tenant);
  out.key("id").string(is_svix_id("ep_", row.import_key)
                           ? row.import_key
                           : endpoint_public_id(row.id));
  write_text(out, "uid", row.uid);
  out.key("url").string(row.url);
  out.key("description").string(row.description);
  out.key("disabled").boolean(row.health.state == health_state::disabled);
  // The names in clients 1.x and 2.x.
  for (const auto name : {"filterTypes", "eventTypes"}) {
    out.key(name);
    if (row.types == std::vector<std::string>{"*"}) {
      out.null();
      continue;
    }
    out.begin_array();
    for (const auto& type : row.types)
      out.string(type);
    out.end_array();
  }
  write_channels(out, channels_of(row.filter));
  write_rate(out, row.rate);
  out.key("metadata").raw(row.metadata);
  out.key("version").number(1);
  out.key("createdAt").string(to_rfc3339(row.created_at));
  out.key("updatedAt").string(to_rfc3339(row.updated_at));
}

void write_message_fields(json_writer& out, const store::event_row& row,
                          const std::optional<std::string>& payload) {
  out.note_owner(row.tenant);
  out.key("id").string(event_public_id(row.id));
  write_text(out, "eventId",
             row.key.starts_with(svix_key_prefix) ? ""
                                                  : unescaped_key(row.key));
  out.key("eventType").string(row.type);
  write_channels(out, channels_of(row.headers));
  out.key("tags").null();
  if (row.deliver_at)
    out.key("deliverAt").string(to_rfc3339(*row.deliver_at));
  out.key("payload");
  if (!payload)
    out.begin_object().end_object();
  else if (std::holds_alternative<json_value>(read_json(*payload)))
    out.raw(*payload);
  else
    out.string(*payload);
  out.key("timestamp").string(to_rfc3339(row.accepted_at));
}

} // namespace

std::string uid_of(const store::tenant_row& row) {
  return row.svix_uid.value_or(
      is_generated_app_id(row.id) || row.id == row.svix_id ? "" : row.id);
}

void show_app(json_writer& out, const store::tenant_row& row) {
  out.note_owner(row.id);
  out.begin_object();
  out.key("id").string(row.svix_id.empty() ? row.id : row.svix_id);
  write_text(out, "uid", uid_of(row));
  out.key("name").string(row.name);
  write_rate(out, row.limits.rate);
  out.key("metadata").raw(row.metadata);
  out.key("createdAt").string(to_rfc3339(row.created_at));
  out.key("updatedAt").string(to_rfc3339(row.updated_at));
  out.end_object();
}

void show_endpoint(json_writer& out, const store::endpoint_row& row) {
  write_endpoint_fields(out.begin_object(), row);
  out.end_object();
}

void show_destination(json_writer& out, const store::endpoint_row& row,
                      const store::delivery_row& delivery) {
  write_endpoint_fields(out.begin_object(), row);
  write_delivery_fields(out, delivery, {});
  out.end_object();
}

void show_message(json_writer& out, const store::event_row& row,
                  const std::optional<std::string>& payload) {
  write_message_fields(out.begin_object(), row, payload);
  out.end_object();
}

void show_attempted_message(json_writer& out,
                            const store::delivery_row& delivery,
                            const std::optional<std::string>& payload,
                            view_options options) {
  write_message_fields(out.begin_object(), delivery.brings.value(), payload);
  write_delivery_fields(out, delivery, options);
  out.end_object();
}

void show_attempt(json_writer& out, const store::attempt_row& row,
                  const std::map<uuid, std::string>& svix_ids,
                  view_options options, const store::event_row* message) {
  out.note_owner(row.tenant);
  out.begin_object();
  out.key("id").string(attempt_public_id(row.delivery, row.number));
  const auto imported = svix_ids.find(row.endpoint);
  out.key("endpointId")
      .string(imported != svix_ids.end() ? imported->second
                                         : endpoint_public_id(row.endpoint));
  out.key("msgId").string(event_public_id(row.event));
  out.key("url").string(origin_of(row.url));
  const auto response = split_stored_response(row.status, row.response);
  const auto text = row.status ? response.body : response.detail;
  out.key("response").string(options.with_content ? text : "");
  out.key("responseStatusCode").number(row.status.value_or(0));
  out.key("responseDurationMs").number(row.duration.count());
  write_status(out, row.outcome, options);
  if (message)
    show_message(out.key("msg"), *message, std::nullopt);
  out.key("triggerType").number(0);
  out.key("timestamp").string(to_rfc3339(row.ended_at));
  out.end_object();
}

std::optional<std::string> payload_to_show(store::catalog& db,
                                           const store::event_row& row,
                                           bool with_content) {
  if (!with_content || store::is_withheld(db, row))
    return std::nullopt;
  auto found = row.erased_at ? std::nullopt : store::find_payload(db, row.id);
  return found ? std::move(found->bytes) : R"({"expired":true})";
}

std::string generate_app_id() {
  return "app_" + encode_hex(random_bytes(13));
}

bool is_generated_app_id(std::string_view id) {
  return id.size() == 30 && id.starts_with("app_")
         && id.find_first_not_of("0123456789abcdef", 4) == id.npos;
}

} // namespace postrider::api::svix
