#include "actors/partition/attempt_spans.hpp"

#include "core/tracing/tracer.hpp"

#include <utility>

namespace postrider::actors {

namespace {

/// Without a `traceparent` the event's id is the trace id, so that all nodes
/// choose the same trace and make the same sampling decision.
tracing::trace_context trace_parent_of(const event_content& event) {
  if (const auto given = tracing::parse_traceparent(event.traceparent))
    return *given;
  tracing::trace_id id;
  for (std::size_t i = 0; i < 8; ++i) {
    id.high = id.high << 8 | event.id.bytes[i];
    id.low = id.low << 8 | event.id.bytes[i + 8];
  }
  return {id};
}

void describe_http(tracing::span& span, const work& what,
                   const attempt_result& result) {
  const auto& target = *what.to->target;
  auto& attributes = span.attributes;
  span.name = method_of(*what.to);
  span.kind = tracing::span_kind::client;
  attributes.push_back({"http.request.method", what.to->method});
  // For many receivers the path is the credential.
  attributes.push_back({"url.full", (target.tls ? "https://" : "http://")
                                        + target.authority() + "/REDACTED"});
  if (what.row.attempts > 0)
    attributes.push_back({"http.request.resend_count", what.row.attempts});
  if (!result.status)
    return span.fail(to_string(result.error));
  attributes.push_back({"http.response.status_code", *result.status});
  const auto& accepted = what.to->success_statuses;
  if (*result.status / 100 != 2 && !(accepted && accepted->has(*result.status)))
    span.fail(std::to_string(*result.status));
}

void describe_broker(tracing::span& span, target_kind kind,
                     const attempt_result& result) {
  const auto* system = kind == target_kind::rabbitmq ? "rabbitmq"
                       : kind == target_kind::kafka  ? "kafka"
                                                     : "aws_sqs";
  span.name = "send";
  span.kind = tracing::span_kind::producer;
  span.attributes.push_back({"messaging.system", system});
  span.attributes.push_back({"messaging.operation.name", "send"});
  span.attributes.push_back({"messaging.operation.type", "send"});
  if (!result.confirmed)
    span.fail(to_string(result.error));
}

tracing::span attempt_span(const open_attempt& open,
                           const attempt_result& result) {
  const auto& what = open.what;
  const auto& to = *what.to;
  const auto parent = trace_parent_of(*what.event);
  tracing::span out;
  out.context = child_of(parent, open.span);
  out.parent = parent.span;
  out.attributes = {
      {"server.address", to.target->host},
      {"server.port", to.target->port},
      {"postrider.tenant", to.tenant},
      {"postrider.event.id", event_public_id(what.row.event)},
      {"postrider.event.type", what.event->type},
      {"postrider.endpoint.id", endpoint_public_id(to.public_id)},
      {"postrider.delivery.id", delivery_public_id(what.row.ref())},
      {"postrider.attempt", what.row.attempts}};
  if (to.kind == target_kind::http)
    describe_http(out, what, result);
  else
    describe_broker(out, to.kind, result);
  return out;
}

} // namespace

std::string start_span(const tracing::tracer& tracer, open_attempt& open) {
  const auto parent = trace_parent_of(*open.what.event);
  open.span = tracer.rule().samples(parent) ? tracing::random_id() : 0;
  return open.span != 0 ? to_traceparent(child_of(parent, open.span)) : "";
}

std::string start_spans(const tracing::tracer& tracer,
                        const batch_members& members) {
  std::string first;
  for (auto* open : members)
    if (auto own = start_span(tracer, *open); first.empty())
      first = std::move(own);
  return first;
}

void end_spans(tracing::tracer& tracer, const batch_members& members,
               const attempt_result& result,
               std::chrono::nanoseconds duration) {
  const auto now = std::chrono::system_clock::now();
  std::optional<tracing::trace_context> first;
  for (auto* open : members) {
    if (open->span == 0)
      continue;
    auto span = attempt_span(*open, result);
    span.start = now - duration;
    span.end = now;
    if (open->what.to->batch)
      span.attributes.push_back({"postrider.batch.size", std::ssize(members)});
    span.link = first;
    first = first.value_or(span.context);
    open->span = 0;
    tracer.record(std::move(span));
  }
}

std::string trace_id_of(const tracing::tracer& tracer,
                        const event_content& event) {
  const auto parent = trace_parent_of(event);
  return parent.span != 0 || tracer.rule().samples(parent)
             ? to_hex(parent.trace)
             : "";
}

} // namespace postrider::actors
