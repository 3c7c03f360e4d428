#include "actors/partition/partition_state.hpp"

#include <utility>

// Samples why each endpoint's deliveries wait, for `limited_by` in the API.

namespace postrider::actors {

bottleneck partition_state::bottleneck_of(const guard& of) const {
  const auto endpoint = of.to->id;
  const auto permitted = of.word.limited_by;
  if (permitted == bottleneck::retry_after
      || permitted == bottleneck::circuit_breaker)
    return permitted;
  if (options.ours->backoff_until(endpoint, now()))
    return bottleneck::circuit_breaker;
  // A rate limit is the cause even if its latest request is in flight now.
  if (of.delayed_by != bottleneck::none)
    return of.delayed_by;
  if (gates.is_throttled(endpoint))
    return bottleneck::tenant_limit;
  const auto queued = waiting.bottleneck_of(endpoint);
  // Timeouts take long to open the circuit; more parallelism is no remedy.
  if (queued != bottleneck::none && of.failing
      && now() - of.recent.last() >= options.health.min_outage)
    return bottleneck::circuit_breaker;
  if (queued == bottleneck::concurrency && of.running < of.to->max_in_flight)
    return bottleneck::ramp;
  if (queued == bottleneck::none && of.asked)
    return permitted;
  return queued;
}

void partition_state::publish_bottlenecks() {
  bottlenecks current;
  for (auto& [endpoint, of] : gates) {
    if (const auto cause = bottleneck_of(of); cause != bottleneck::none)
      current.emplace(endpoint, cause);
    of.delayed_by = bottleneck::none;
  }
  options.counters->limited.set(options.lease.partition, std::move(current));
}

} // namespace postrider::actors
