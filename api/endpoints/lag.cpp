#include "api/endpoints/lag.hpp"

namespace postrider::api {

namespace {

/// Such deliveries wait in the reader, where the node takes no sample.
bool awaits_commit(const store::endpoint_row& of,
                   const store::open_row& backlog) {
  return of.commit_order && backlog.sampled == bottleneck::none
         && backlog.lag >= std::chrono::seconds{2};
}

/// The stored health is current; the node's sample may be 2 s old.
bottleneck limited_by(const store::endpoint_row& of,
                      const store::open_row& backlog) {
  const auto& health = of.health;
  if (backlog.open == 0 || health.state == health_state::disabled)
    return bottleneck::none;
  if (health.paused)
    return bottleneck::paused;
  if (health.not_before)
    return bottleneck::retry_after;
  if (holds(health.state))
    return bottleneck::circuit_breaker;
  if ((!backlog.blocked_by.empty() && backlog.sampled == bottleneck::none)
      || awaits_commit(of, backlog))
    return bottleneck::ordering;
  return backlog.lag.count() > 0 ? backlog.sampled : bottleneck::none;
}

std::string_view ordering_remedy(const store::endpoint_row& of,
                                 const store::open_row& backlog) {
  if (backlog.blocker_is_held)
    return "The delivery in blocked_by is held, and blocks its strict stream. "
           "Resume its endpoint, or fix that receiver.";
  if (!backlog.blocked_by.empty())
    return "A failed delivery blocks its strict stream. Retry or cancel the "
           "one in blocked_by, or lower gap_timeout_seconds.";
  if (awaits_commit(of, backlog))
    return "With commit_order, deliveries wait for older write transactions. "
           "Look for a long one in pg_stat_activity.";
  if (!of.order_group.empty())
    return "The endpoints of an order group get one request at a time per "
           "stream, so a slow member delays the others.";
  if (of.ordering_key != "endpoint")
    return "Events with the same ordering_key, or with none, are sent one "
           "at a time. Use more distinct keys, or set the endpoint's "
           "ordering to \"none\".";
  return "A fifo endpoint gets one request at a time (20 events/s at 50 ms) "
         "and ignores the events' ordering_key. Set the endpoint's "
         "ordering_key to \"event\" to order new events per key, or its "
         "ordering to \"none\".";
}

std::string_view remedy_for(bottleneck cause, const store::endpoint_row& of,
                            const store::open_row& backlog) {
  switch (cause) {
  case bottleneck::none:
    break;
  case bottleneck::circuit_breaker:
    return "The receiver is failing; see its attempts for the errors. Delivery "
           "resumes "
           "when a probe succeeds. Once the receiver is fixed, enabling the "
           "endpoint skips the wait.";
  case bottleneck::ramp:
    return "Sending is slowed after an outage, 429 responses or overload. It "
           "speeds up by itself as the receiver accepts more.";
  case bottleneck::retry_after:
    return "The receiver asked for a pause with Retry-After. Raise its rate "
           "limit, or set the endpoint's rate just below that limit. "
           "Joining an order group also causes a short pause.";
  case bottleneck::rate:
    return "Raise or remove the endpoint's rate.";
  case bottleneck::concurrency:
    return "Raise the endpoint's max_in_flight.";
  case bottleneck::tenant_limit:
    return "Raise the tenant's max_in_flight or rate (defaults: "
           "limits.tenant_max_in_flight and limits.tenant_rate).";
  case bottleneck::ordering:
    return ordering_remedy(of, backlog);
  case bottleneck::paused:
    return "Resume the endpoint.";
  }
  return "";
}

} // namespace

void write_lag(json_writer& out, const store::endpoint_row& of,
               const store::open_row& backlog) {
  const auto cause = limited_by(of, backlog);
  out.key("lag_seconds").seconds(backlog.lag.count());
  if (cause == bottleneck::none)
    out.key("limited_by").null();
  else
    out.key("limited_by").string(to_string(cause));
  out.text_if("blocked_by", backlog.blocked_by);
  out.text_if("remedy", remedy_for(cause, of, backlog));
}

} // namespace postrider::api
