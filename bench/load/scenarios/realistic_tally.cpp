#include "bench/load/scenarios/realistic_tally.hpp"

#include <algorithm>

namespace postrider::app {

namespace {

/// The events of one endpoint by time of first attempt, unattempted ones last.
using attempt_order = std::vector<const event_record*>;

bool is_on_time(const event_record& event) {
  return event.first_attempt
         && *event.first_attempt - event.published <= std::chrono::seconds{2};
}

void tally_event(const event_record& event, bool bad_payload, kind_result& to) {
  ++to.events;
  if (is_on_time(event))
    ++to.on_time;
  if (!event.first_attempt)
    ++to.unattempted;
  to.requests += event.requests;
  to.failed_requests += event.requests - event.successes;
  if (event.successes > 1)
    to.duplicates += event.successes - 1;
  if (event.dead_lettered)
    ++(bad_payload ? to.bad_dead_lettered : to.good_dead_lettered);
  else if (event.successes > 0)
    ++to.delivered;
  else
    ++(event.pending ? to.pending : to.lost);
  if (!bad_payload && !event.dead_lettered && event.successes == 0)
    ++to.good_missing;
}

/// Concurrent publishes have no order, so an event counts as overtaken only by
/// one that was published after it had been accepted.
void tally_order(const attempt_order& events, const receiver_model& receiver,
                 kind_result& to) {
  // The receiver does not see a first attempt that was blocked.
  const auto all_seen_from =
      receiver.profile().kind == receiver_kind::wrong_dns
          ? receiver.incident_end().value_or(run_time::min())
          : run_time::min();
  run_time newest{0};
  for (const auto* event : events) {
    if (event->first_attempt && event->accepted < newest
        && event->published >= all_seen_from)
      ++to.out_of_order;
    newest = std::max(newest, event->published);
  }
}

void tally_recovery(const attempt_order& events, run_time incident_end,
                    run_time run_end, kind_result& to) {
  auto resume = to.resume.value_or(run_time{0});
  auto recovery = to.recovery.value_or(run_time{0});
  bool resumed = false;
  for (const auto* event : events) {
    const auto sent = event->first_attempt.value_or(run_end);
    if (sent < incident_end)
      continue;
    if (!resumed)
      resume =
          std::max(resume, sent - std::max(incident_end, event->published));
    resumed = true;
    if (event->published <= incident_end || !is_on_time(*event))
      recovery = std::max(recovery, sent - incident_end);
  }
  to.resume = resume;
  to.recovery = std::max(recovery, resume);
}

void tally_arrival(const event_record& event, const receiver_model& receiver,
                   run_time run_end, kind_result& to) {
  const auto incident_end = receiver.incident_end();
  if (!incident_end || event.dead_lettered)
    return;
  const auto acceptable_from = rejects_payloads(receiver.profile().kind)
                                   ? event.published
                                   : std::max(event.published, *incident_end);
  to.arrival = std::max(to.arrival.value_or(run_time{0}),
                        event.arrived.value_or(run_end) - acceptable_from);
}

} // namespace

std::vector<kind_result> tally_by_kind(const run_record& run) {
  std::vector<kind_result> results(receiver_kind_names.size());
  for (std::size_t i = 0; i < results.size(); ++i)
    results[i].kind = receiver_kind_names[i];
  const auto result_of = [&](const receiver_model& receiver) -> kind_result& {
    return results[static_cast<std::size_t>(receiver.profile().kind)];
  };
  std::vector<attempt_order> by_endpoint(run.receivers.size());
  for (std::size_t number = 0; number < run.events.size(); ++number) {
    const auto& event = run.events[number];
    if (!event.accepted)
      continue;
    const auto& receiver = run.receivers[event.endpoint];
    const bool bad_payload = receiver.is_bad_payload(number);
    tally_event(event, bad_payload, result_of(receiver));
    if (!bad_payload)
      tally_arrival(event, receiver, run.end, result_of(receiver));
    by_endpoint[event.endpoint].push_back(&event);
  }
  for (std::size_t i = 0; i < run.receivers.size(); ++i) {
    auto& events = by_endpoint[i];
    std::stable_sort(events.begin(), events.end(), [](auto* a, auto* b) {
      return a->first_attempt.value_or(run_time::max())
             < b->first_attempt.value_or(run_time::max());
    });
    const auto& receiver = run.receivers[i];
    auto& result = result_of(receiver);
    ++result.endpoints;
    if (receiver.profile().fifo)
      tally_order(events, receiver, result);
    if (const auto end = receiver.incident_end())
      tally_recovery(events, *end, run.end, result);
  }
  std::erase_if(results, [](const auto& one) { return one.endpoints == 0; });
  return results;
}

} // namespace postrider::app
