#include "ingest/ingest_spans.hpp"

#include "core/tracing/tracer.hpp"

#include <utility>

namespace postrider {

namespace {

std::string_view span_result(ingest_status of) {
  switch (of) {
  case ingest_status::stored:
    return "stored";
  case ingest_status::overloaded:
    return "overloaded";
  case ingest_status::unavailable:
    return "unavailable";
  case ingest_status::draining:
    return "draining";
  case ingest_status::too_costly:
  case ingest_status::failed:
    break;
  }
  return "failed";
}

std::string_view span_result(ingest_result::status of) {
  using enum ingest_result::status;
  switch (of) {
  case accepted:
    return "accepted";
  case duplicate:
    return "duplicate";
  case key_conflict:
    return "key_conflict";
  case unknown_tenant:
    return "unknown_tenant";
  case not_one_receiver:
    return "not_one_receiver";
  case ingest_result::status::schema_mismatch:
    return "schema_mismatch";
  case over_quota:
    return "over_quota";
  case deferred:
    return "deferred";
  case older_node:
    break;
  }
  return "older_node";
}

tracing::span start_ingest_span(const tracing::trace_context& parent,
                                const new_event& event) {
  return {
      .name = "ingest",
      .kind = tracing::span_kind::producer,
      .context = child_of(parent, tracing::random_id()),
      .parent = parent.span,
      .start = std::chrono::system_clock::now(),
      .attributes = {{"messaging.system", "postrider"},
                     {"messaging.operation.name", "ingest"},
                     {"messaging.operation.type", "send"},
                     {"messaging.message.body.size", std::ssize(event.payload)},
                     {"postrider.tenant", event.tenant},
                     {"postrider.event.type", event.type}}};
}

void describe_ingest(tracing::span& span, const ingest_result& result) {
  using enum ingest_result::status;
  const auto name = span_result(result.what);
  if (result.what != accepted && result.what != duplicate)
    return span.fail(name);
  auto& attributes = span.attributes;
  attributes.push_back({"postrider.event.id", event_public_id(result.id)});
  attributes.push_back({"postrider.ingest.result", std::string{name}});
  if (result.what == accepted)
    attributes.push_back({"postrider.ingest.deliveries", result.deliveries});
}

} // namespace

ingest_callback trace_ingest(const std::shared_ptr<tracing::tracer>& tracer,
                             std::vector<new_event>& events,
                             ingest_callback done) {
  using tracing::random_id;
  const auto& rule = tracer->rule();
  std::vector<std::pair<std::size_t, tracing::span>> started;
  for (std::size_t i = 0; i < events.size(); ++i) {
    auto& event = events[i];
    const auto given = tracing::parse_traceparent(event.traceparent);
    const auto parent =
        given ? *given : tracing::trace_context{{random_id(), random_id()}};
    if (rule.samples(parent)) {
      started.emplace_back(i, start_ingest_span(parent, event));
      event.traceparent = to_traceparent(started.back().second.context);
    } else if (!given && rule.ratio > 0) {
      // Stores the decision. Otherwise the event would look as if it had been
      // published in SQL, and get a second chance.
      event.traceparent = tracing::to_traceparent({parent.trace, random_id()});
    }
  }
  if (started.empty())
    return done;
  return [tracer, started = std::move(started),
          done = std::move(done)](ingest_answer answer) mutable {
    const auto now = std::chrono::system_clock::now();
    for (auto& [index, span] : started) {
      if (answer.what != ingest_status::stored)
        span.fail(span_result(answer.what));
      else if (answer.results[index].what == ingest_result::status::deferred)
        continue; // not tried; its source submits it again
      else
        describe_ingest(span, answer.results[index]);
      span.end = std::max(now, span.start);
      tracer->record(std::move(span));
    }
    done(std::move(answer));
  };
}

} // namespace postrider
