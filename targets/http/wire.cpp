#include "targets/http/wire.hpp"

#include "core/cloud_event.hpp"
#include "core/endpoint_extras.hpp"
#include "core/http/header_names.hpp"
#include "core/http/header_text.hpp"
#include "core/profile.hpp"
#include "core/public_id.hpp"
#include "core/retry/reset.hpp"
#include "core/template/evaluator.hpp"
#include "targets/format.hpp"

namespace postrider {

namespace {

// Of the lines of an attempt without headers of the customer.
constexpr std::size_t usual_size = 512;

void add_webhook_headers(header_lines& out, const endpoint& to,
                         const message_to_sign& message) {
  add_signatures(out, to, message);
  if (to.extras && !to.extras->authorization.empty())
    out.add("authorization", to.extras->authorization);
  out.add_valid("webhook-id", {}, message.delivery_id);
  out.add("webhook-", "timestamp", message.now.time_since_epoch().count());
}

/// Whether the extras write this header by themselves.
bool is_taken(const endpoint_extras* by, std::string_view name) {
  return by
         && (by->scheme.writes(name)
             || ((by->token || !by->authorization.empty())
                 && same_header_name(name, "authorization")));
}

void add_text(header_lines& out, std::string_view prefix, std::string_view name,
              std::string_view text) {
  if (is_header_text(text))
    out.add_valid(prefix, name, text);
  else
    out.add_valid(prefix, name, header_text(text));
}

void add_profile_headers(header_lines& out, const templates::inputs& in) {
  const auto* from = legacy_header_template(in.to.profile);
  if (!from)
    return;
  templates::evaluator values{in};
  std::string text;
  for (const auto& field : from->headers) {
    text.clear();
    // The prefix, the signature or the endpoint's template may use the name.
    if (values.append_text(text, field.text, templates::escaping::header)
        && out.find(field.name).empty())
      out.add_valid(field.name, {}, text);
  }
}

bool has_header(std::span<const header> headers, std::string_view name) {
  for (const auto& field : headers)
    if (same_header_name(field.name, name))
      return true;
  return false;
}

/// A format other than `raw` owns the `ce-*` names.
bool format_allows(const endpoint& to, std::string_view name) {
  return targets::is_raw(to) || !has_header_prefix(name, attribute_prefix);
}

/// Omits those that would repeat one of ours. They were stored under another
/// prefix or profile, or by SQL, which knows neither.
void add_custom_headers(header_lines& out, const endpoint& to,
                        const event_content& event, std::string_view prefix,
                        std::span<const header> templated = {}) {
  bool has_accept =
      is_taken(to.extras.get(), "accept") || has_header(templated, "accept");
  const auto ours =
      to.profile.empty() || (event.headers.empty() && to.headers.empty())
          ? header_lines{}
          : out;
  const auto add = [&](const header& field) {
    if (has_header_prefix(field.name, prefix)
        || is_taken(to.extras.get(), field.name)
        || (has_header(templated, field.name) && format_allows(to, field.name))
        || !ours.find(field.name).empty())
      return;
    out.add(field.name, field.value);
    has_accept = has_accept || same_header_name(field.name, "accept");
  };
  for (const auto& field : event.headers)
    add(field);
  for (const auto& field : to.headers)
    if (format_allows(to, field.name))
      add(field);
  // Web application firewalls reject requests without it.
  if (!has_accept)
    out.accept_anything();
}

} // namespace

std::string webhook_id(const delivery& of) {
  return delivery_public_id(of.ref());
}

header_lines attempt_headers(const endpoint& to, const event_content& event,
                             const delivery& of, std::chrono::sys_seconds now,
                             const wire_options& options,
                             std::span<const header> templated) {
  header_lines out;
  out.reserve(usual_size);
  auto id = webhook_id(of);
  for (const auto& [name, value] : templated)
    if (same_header_name(name, "webhook-id"))
      id = value;
  const auto event_id = event_public_id(event.id);
  const std::string_view prefix = options.header_prefix;
  out.add("content-type", event.content_type);
  add_webhook_headers(out, to, {id, event_id, now, *event.payload});
  out.add_valid(prefix, "Event-Id", event_id);
  // Also validates the prefix: a bad one makes all of `out` unfit to be sent.
  out.add(prefix, "Sequence", of.global_sequence());
  out.add(prefix, "Attempt", attempts_since_reset(of));
  add_text(out, prefix, "Event-Type", event.type);
  if (!event.key.empty())
    add_text(out, prefix, "Event-Key", targets::producer_event_id(event));
  if (!event.correlation_id.empty())
    add_text(out, prefix, "Correlation-Id", event.correlation_id);
  // SQS has room for ten attributes, and this one would displace another.
  if ((to.kind == target_kind::rabbitmq || to.kind == target_kind::kafka)
      && !event.ordering_key.empty())
    add_text(out, prefix, "Ordering-Key", event.ordering_key);
  if (of.sequence != 0)
    out.add(prefix, "Stream-Sequence", of.sequence);
  for (const auto& [name, value] : templated)
    if (!has_header_prefix(name, prefix) && !is_taken(to.extras.get(), name)
        && format_allows(to, name) && !same_header_name(name, "webhook-id"))
      out.add_valid(name, {}, value);
  if (!to.profile.empty())
    add_profile_headers(out, {to, event, of, now});
  if (!event.traceparent.empty())
    out.add("traceparent", event.traceparent);
  if (!has_header(templated, "user-agent"))
    out.add("user-agent", options.user_agent);
  add_custom_headers(out, to, event, prefix, templated);
  return out;
}

header_lines batch_headers(const targets::attempt_context& first,
                           std::string_view id, const std::string& body,
                           const wire_options& options) {
  header_lines out;
  out.reserve(usual_size);
  const std::string_view prefix = options.header_prefix;
  out.add("content-type", targets::batch_content_type(first.to));
  add_webhook_headers(out, first.to, {id, id, first.now, body});
  out.add(prefix, "Sequence", first.row.global_sequence());
  out.add(prefix, "Attempt", attempts_since_reset(first.row));
  out.add("user-agent", options.user_agent);
  add_custom_headers(out, first.to, {}, prefix);
  return out;
}

} // namespace postrider
