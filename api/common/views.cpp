#include "api/common/views.hpp"

#include "api/common/header_body.hpp"
#include "api/common/rfc3339.hpp"
#include "api/common/warnings.hpp"
#include "api/problems/condition_view.hpp"
#include "core/destination.hpp"
#include "core/endpoint_field_table.hpp"
#include "core/event_key.hpp"
#include "core/http/header_names.hpp"
#include "core/http/redirect.hpp"
#include "core/http/url.hpp"
#include "core/payload_lifetime.hpp"

#include <cmath>

namespace postrider::api {

namespace {

void write_headers(json_writer& out, const std::vector<header>& headers) {
  out.key("headers").begin_object();
  for (const auto& [name, value] : headers)
    out.key(name).string(is_secret_header(name) ? masked_value : value);
  out.end_object();
}

void write_time(json_writer& out, std::string_view name,
                const std::optional<time_ms>& time) {
  if (time)
    out.key(name).string(to_rfc3339(*time));
}

template <class T>
void write_field(json_writer& out, const endpoint_field& field,
                 const T& value) {
  if constexpr (std::is_same_v<T, std::vector<header>>) {
    write_headers(out, value);
  } else if constexpr (std::is_same_v<T, std::vector<std::string>>) {
    out.key(field.name).begin_array();
    for (const auto& item : value)
      out.string(item);
    out.end_array();
  } else if (field.is_null(value)) {
    out.key(field.name).null();
  } else if constexpr (std::is_same_v<T, std::string>) {
    if (field.is_object())
      out.key(field.name).raw(value);
    else
      out.key(field.name).string(value);
  } else if constexpr (std::is_same_v<T, bool>) {
    out.key(field.name).boolean(value);
  } else if constexpr (std::is_same_v<T, std::chrono::milliseconds>) {
    out.key(field.name).seconds(value.count());
  } else {
    out.key(field.name).decimal(value);
  }
}

/// Null: none. Secret members are masked already.
void write_auth(json_writer& out, const auth_members& auth) {
  out.key("auth");
  if (auth.empty()) {
    out.null();
    return;
  }
  out.begin_object();
  for (const auto& [name, value] : auth)
    out.key(name).string(value);
  out.end_object();
}

void write_certificate(json_writer& out, const std::string& chain) {
  out.key("client_certificate");
  if (chain.empty()) {
    out.null();
    return;
  }
  out.begin_object();
  out.key("certificate").string(chain);
  out.key("key").string(masked_value);
  out.end_object();
}

/// Null: none of its own.
void write_members(json_writer& out, const store::delivery_row& row) {
  out.key("id").string(delivery_public_id(row.name()));
  out.key("event").string(event_public_id(row.event));
  out.key("endpoint").string(endpoint_public_id(row.endpoint));
  out.owner(row.tenant);
  out.key("state").string(to_string(row.state));
  if (row.reason != end_reason::none)
    out.key("reason").string(to_string(row.reason));
  out.key("attempts").number(row.attempts);
  out.key("accepted_at").string(to_rfc3339(time_of(row.event)));
  write_time(out, "due_at", row.due_at);
  write_time(out, "ended_at", row.ended_at);
  if (row.last_status)
    out.key("last_status_code").number(*row.last_status);
  out.text_if("last_error", row.last_error);
  if (row.replay) {
    out.key("replay").begin_object();
    out.key("id").string(row.replay->id);
    out.key("state").string(to_string(row.replay->state));
    out.end_object();
  }
  if (row.brings) {
    out.key("event_details");
    write_event(out, *row.brings);
  }
  if (row.tried) {
    out.key("attempts_made").begin_array();
    for (const auto& one : *row.tried)
      write_attempt(out, one);
    out.end_array();
  }
}

} // namespace

void write_health_members(json_writer& out, const store::health_view& row) {
  out.key("state").string(to_string(row.state));
  write_time(out, "since", row.since);
  out.text_if("cause", row.cause);
  if (row.since)
    out.text_if("origin", row.origin);
  out.text_if("reason", row.note);
  out.key("trials_failed").number(row.trials_failed);
  write_time(out, "next_trial_at", row.next_trial_at);
  write_time(out, "suspended_since", row.suspended_since);
  write_time(out, "retire_at", row.retire_at);
  write_time(out, "not_before", row.not_before);
  out.key("paused").boolean(row.paused);
  write_time(out, "paused_at", row.paused_at);
  out.text_if("paused_reason", row.pause_note);
  if (row.paused_by_portal)
    out.key("paused_by_portal").boolean(true);
  out.key("releasing").boolean(row.releasing);
}

void write_profile_fields(json_writer& out, const endpoint_fields& fields) {
  out.begin_object();
  const auto write = [&](const endpoint_field& field, const auto& value) {
    if (value)
      write_field(out, field, *value);
  };
  for_each_endpoint_field(write, fields);
  out.end_object();
}

void write_endpoint(json_writer& out, const store::endpoint_row& row,
                    std::string_view secret, audience to,
                    const std::vector<fault>& warnings) {
  out.begin_object();
  out.key("id").string(endpoint_public_id(row.id));
  out.owner(row.tenant);
  out.text_if("uid", row.uid);
  const auto write = [&](const endpoint_field& field, const auto& value) {
    write_field(out, field, value_or_zero(value));
  };
  for_each_endpoint_field(write, row);
  write_auth(out, row.auth);
  write_certificate(out, row.certificate);
  out.key("health").begin_object();
  write_health_members(out, row.health);
  out.end_object();
  out.key("managed").boolean(row.managed);
  out.key("version").number(row.version);
  write_time(out, "created_at", row.created_at);
  write_time(out, "updated_at", row.updated_at);
  write_time(out, "draining_since", row.draining_since);
  write_condition(out, row.diagnosis, to);
  out.text_if("secret", secret);
  write_warnings(out, warnings);
  out.end_object();
}

void write_event_members(json_writer& out, const store::event_row& row) {
  out.key("id").string(event_public_id(row.id));
  out.owner(row.tenant);
  out.text_if("key", unescaped_key(row.key));
  out.key("type").string(row.type);
  out.key("kind").string(row.kind == event_kind::command ? "command" : "event");
  out.key("content_type").string(row.content_type);
  write_headers(out, row.headers);
  out.text_if("ordering_key", row.ordering_key);
  out.text_if("correlation_id", row.correlation_id);
  out.text_if("producer", row.producer);
  out.text_if("schema_version", row.schema_version);
  write_time(out, "occurred_at", row.occurred_at);
  write_time(out, "accepted_at", row.accepted_at);
  write_time(out, "deliver_at", row.deliver_at);
  write_time(out, "expires_at", row.expires_at);
  out.key("size").number(row.size);
  out.key("deliveries").number(row.deliveries);
  if (row.own_lifetime)
    out.key("payload_lifetime")
        .string(payload_lifetime_text(*row.own_lifetime));
  write_time(out, row.expired ? "payload_expired_at" : "payload_erased_at",
             row.erased_at);
}

void write_event(json_writer& out, const store::event_row& row) {
  out.begin_object();
  write_event_members(out, row);
  out.end_object();
}

void write_delivery(json_writer& out, const store::delivery_row& row) {
  out.begin_object();
  write_members(out, row);
  out.end_object();
}

void write_dead_letter(json_writer& out, const store::delivery_row& row) {
  out.begin_object();
  write_members(out, row);
  out.key("error").string(row.failure);
  out.end_object();
}

void write_attempt(json_writer& out, const store::attempt_row& row) {
  out.begin_object();
  out.key("id").string(attempt_public_id(row.delivery, row.number));
  out.key("delivery").string(delivery_public_id(row.delivery_name()));
  out.key("event").string(event_public_id(row.event));
  out.key("endpoint").string(endpoint_public_id(row.endpoint));
  out.owner(row.tenant);
  out.key("number").number(row.number);
  out.key("sent").boolean(row.sent);
  out.key("outcome").string(row.outcome);
  out.key("status_code");
  row.status ? out.number(*row.status) : out.null();
  out.text_if("error", row.error);
  const auto response = split_stored_response(row.status, row.response);
  out.text_if("detail", response.detail);
  out.key("final").boolean(row.final);
  if (row.reason != end_reason::none)
    out.key("reason").string(to_string(row.reason));
  write_time(out, "started_at", row.started_at);
  write_time(out, "ended_at", row.ended_at);
  out.key("duration_ms").number(row.duration.count());
  out.text_if("node", row.node);
  out.text_if("origin", origin_of(row.url));
  out.key("response").begin_object();
  out.key("body_excerpt").string(response.body);
  out.end_object().end_object();
}

void write_operation(json_writer& out, const store::operation_row& row) {
  out.begin_object();
  out.key("id").string(operation_public_id(row.id));
  out.key("kind").string(row.kind);
  out.key("state").string(row.state);
  out.key("done").number(row.done);
  out.key("total");
  row.total ? out.number(*row.total) : out.null();
  out.key("skipped").number(row.skipped);
  out.key("filter").begin_object();
  if (row.of.tenant)
    out.owner(*row.of.tenant);
  if (row.of.event)
    out.key("event").string(event_public_id(*row.of.event));
  if (!row.of.endpoints.empty()) {
    out.key("endpoints").begin_array();
    for (const auto& one : row.of.endpoints)
      out.string(endpoint_public_id(one));
    out.end_array();
  }
  out.key("status").string(
      store::replay_choices[static_cast<std::size_t>(row.of.which)]);
  out.text_if("type", row.of.type.value_or(""));
  out.text_if("error", row.of.error.value_or(""));
  write_time(out, "since", row.of.since);
  write_time(out, "until", row.of.until);
  out.end_object();
  out.key("rate_per_second").decimal(row.rate);
  write_time(out, "created_at", row.created_at);
  write_time(out, "ended_at", row.ended_at);
  out.end_object();
}

void write_node(json_writer& out, const store::node_row& row) {
  out.begin_object();
  out.key("id").string(to_string(row.id));
  out.key("name").string(row.name);
  out.key("state").string(row.state);
  out.key("role").string(row.role);
  out.key("version").string(row.version);
  write_time(out, "started_at", row.started_at);
  write_time(out, "heartbeat_at", row.heartbeat_at);
  out.key("silent_seconds").seconds(row.silent.count());
  out.key("leases").number(row.leases);
  out.key("load").decimal(std::round(row.load * 10) / 10);
  out.key("clock_ahead_seconds").seconds(row.clock_ahead.count());
  out.end_object();
}

void begin_page(json_writer& out) {
  out.begin_object().key("data").begin_array();
}

void end_page(json_writer& out, std::string_view next,
              std::string_view previous) {
  out.end_array();
  out.key("has_more").boolean(!next.empty());
  out.key("next_cursor");
  next.empty() ? out.null() : out.string(next);
  out.key("prev_cursor");
  previous.empty() ? out.null() : out.string(previous);
  out.end_object();
}

} // namespace postrider::api
