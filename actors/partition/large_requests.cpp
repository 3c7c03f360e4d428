#include "actors/partition/large_requests.hpp"

#include "actors/partition/attempt_spans.hpp"
#include "actors/partition/refusal.hpp"
#include "core/endpoint_versions.hpp"
#include "core/failpoint.hpp"
#include "targets/http/batch.hpp"

#include <utility>

namespace postrider::actors {

void large_requests::send(open_attempt& leader, http_job job) {
  const auto& options = context_.options;
  const auto& what = leader.what;
  if (targets::is_batched(*what.to)) {
    leader.batch.members = {what.row.id};
    leader.batch.bytes = static_cast<std::size_t>(what.row.size);
  }
  encode_query query{what.event, encoder_of(leader), job.reply_to};
  // Ends before `result_handler::fail_silent` would count a failed attempt.
  const auto timeout = options.patience + context_.timeout_of(*what.to);
  const auto ticket = leader.ticket;
  context_.self
      ->request(options.payloads.value(), timeout, atom::content_v,
                std::move(query))
      .then(
          [this, ticket, job = std::move(job)](encoded_event& result) mutable {
            if (auto* open = find(ticket))
              finish(*open, std::move(job), std::move(result));
          },
          [this, ticket](const caf::error& error) {
            // The store actor reports database errors.
            if (error == caf::sec::request_timeout)
              context_.options.log(
                  level::warn, partition_context::component,
                  "reading and signing a large payload timed out, retrying; "
                  "check the database's load and connection");
            if (auto* open = find(ticket))
              results_.withdraw(*open, context_.options.defer);
          });
}

encode_query::encoder large_requests::encoder_of(open_attempt& leader) const {
  const auto& options = context_.options;
  return [to = leader.what.to, row = leader.what.row, wire = options.wire,
          now = options.around.wall_clock(), counters = options.counters,
          parent = options.tracer ? start_span(*options.tracer, leader)
                                  : ""](event_content event) {
    POSTRIDER_FAILPOINT("partition.begin." + event.type);
    const auto began = std::chrono::steady_clock::now();
    const bool batched = targets::is_batched(*to);
    if (!parent.empty() && !batched)
      event.traceparent = parent;
    auto out = targets::target_of(*to).encode({*to, row, now}, event, wire);
    if (!parent.empty() && batched)
      out.headers.add("traceparent", parent);
    auto& meters = counters->meters.partition_of(row.partition);
    meters.signing.observe(std::chrono::steady_clock::now() - began);
    meters.signed_v1.add(to->keys.size());
    return out;
  };
}

void large_requests::finish(open_attempt& leader, http_job job,
                            encoded_event result) {
  // Counts against the delivery, like a crash while signing a small one.
  if (const auto* failure = std::get_if<std::exception_ptr>(&result)) {
    context_.handling = leader.what.row.id;
    std::rethrow_exception(*failure);
  }
  if (auto* event = std::get_if<event_ptr>(&result))
    leader.what.event = std::move(*event);
  auto* message = std::get_if<targets::message>(&result);
  if (!message || is_outdated(leader.what))
    return results_.withdraw(leader, {});
  static_cast<targets::message&>(job.request) = std::move(*message);
  leader.started = context_.now();
  http_job_list jobs;
  jobs.push_back(std::move(job));
  context_.self->send(context_.peers.worker, atom::attempt_v, std::move(jobs));
}

/// A pause, cancellation or erasure also changes the endpoint.
bool large_requests::is_outdated(const work& what) {
  const auto* gate = gates_.find(what.row.endpoint);
  return (gate && is_older(*what.to, *gate->to)) || refuse(context_, what);
}

open_attempt* large_requests::find(std::int64_t ticket) {
  const auto found = deliveries_.requests().find(ticket);
  return found == deliveries_.requests().end() ? nullptr : found->second;
}

} // namespace postrider::actors
