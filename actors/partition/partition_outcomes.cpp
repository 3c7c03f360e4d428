#include "actors/partition/attempt_log.hpp"
#include "actors/partition/attempt_spans.hpp"
#include "actors/partition/partition_state.hpp"
#include "core/crypto/redaction.hpp"
#include "core/ordering/withdrawal.hpp"
#include "core/public_id.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

// What becomes of an attempt: from its result to the outcome that is written,
// or back into its line when this node is to blame.

namespace postrider::actors {

using namespace std::chrono;

void partition_state::collect() {
  auto fresh = inbox->take();
  std::move(fresh.begin(), fresh.end(), std::back_inserter(collected));
  bool ended = false;
  while (!collected.empty()) {
    ended |= finished(collected.front().job, collected.front().what);
    collected.pop_front();
  }
  if (!ended)
    return;
  pump();
  report_if_drained();
}

bool partition_state::finished(std::int64_t ticket, attempt_result& result) {
  auto* found = attempts.find_ticket(ticket);
  // A second answer, or one for an attempt that was given up as silent: the
  // next attempt of the same delivery may be on its way by now.
  if (!found)
    return false;
  auto& open = *found;
  const auto id = open.what.row.id;
  handling = id;
  // It is in flight until its outcome is kept: should this fail, a successor
  // finds the result still to be dealt with.
  if (options.flights->convicted(id)) {
    options.flights->forget(id);
    requeue_companions(open);
    settle(open, {delivery_state::failed, end_reason::crashed, {}}, {});
    leave_stream(open.what, true);
    stop_running(open);
    drop(id);
    handling = 0;
    return true;
  }
  if (options.tracer && (open.span != 0 || !open.batch.members.empty()))
    end_spans(*options.tracer,
              open.batch.members.empty() ? batch_members{&open}
                                         : attempts.members_of(open),
              result, now() - open.started);
  if (!open.batch.members.empty()) {
    const bool moves_on = finish_batch(open, result);
    handling = 0;
    return moves_on;
  }
  auto plan = plan_for(open, result, options.around.chance());
  if (is_ours(open, result, plan)) {
    note_stalling(guard_of(open.what.to), true);
    stop_running(open);
    defer(id);
    handling = 0;
    return false;
  }
  auto& of = guard_of(open.what.to);
  follow_permit(of, plan);
  report_health(of, open, result, plan);
  if (const auto why = withdrawal_of(*of.to, id))
    end_for_good(*why, plan, result);
  settle(open, plan, std::move(result));
  leave_stream(open.what, plan.state != delivery_state::retrying
                              && plan.state != delivery_state::held);
  end_request(of, open);
  handling = 0;
  return true;
}

void partition_state::end_request(guard& of, open_attempt& open) {
  // The search for the next probe must not find this delivery again.
  if ((open.probe || open.what.row.trial) && is_adaptive(*of.to))
    of.held_upto = options.outcomes->came();
  stop_running(open);
  drop(open.what.row.id);
}

/// What was taken back while it was in flight is not tried again.
void partition_state::end_for_good(end_reason why, settlement_plan& plan,
                                   attempt_result& result) {
  if (why == end_reason::payload_erased)
    result.body_excerpt.clear(); // may say it back
  if (plan.state == delivery_state::retrying
      || plan.state == delivery_state::held) {
    plan.state = delivery_state::cancelled;
    plan.reason = why;
  }
}

/// Whether this node is to blame, not the receiver.
bool partition_state::is_ours(const open_attempt& open,
                              const attempt_result& result,
                              const settlement_plan& plan) {
  if (plan.state == delivery_state::queued) {
    if (sign_of(result) == network_sign::ours) {
      options.ours->short_of_resources(open.what.row.endpoint, now());
      meters().deferred_resources.add();
    } else {
      meters().deferred_stopping.add();
    }
    return true;
  }
  if (!options.ours->is_ours(open.what.row.endpoint, result, now()))
    return false;
  health().ours.add();
  return true;
}

void partition_state::defer(std::int64_t id) {
  ++options.counters->deferred;
  if (const auto& open = attempts.at(id); open.probe)
    guard_of(open.what.to).probed = 0;
  if (draining || shut_out(attempts.at(id).what)) {
    drop(id);
    report_if_drained();
    return;
  }
  waiting.put_back(attempts.at(id).what.row);
  if (const auto& of = guard_of(attempts.at(id).what.to); of.word.circuit_open)
    gates.set_lane(of);
  const auto until =
      options.ours->backoff_until(attempts.at(id).what.row.endpoint, now());
  pump_in(until ? *until - now() : nanoseconds{options.defer});
}

/// One timer for whatever comes first.
void partition_state::pump_in(nanoseconds after) {
  const auto at = now() + after;
  if (timer && *timer <= at)
    return;
  timer = at;
  self->delayed_send(self, std::max<nanoseconds>(after, 1ms), atom::again_v);
}

void partition_state::again() {
  timer.reset();
  gates.timer_fired();
  waiting.stop_awaiting();
  for (const auto endpoint : gates.take_postponed())
    if (auto* of = gates.find(endpoint))
      send_gate(*of);
  pump();
}

void partition_state::stop_running(open_attempt& open) {
  if (std::exchange(open.seated, false))
    options.tenants->leave(open.what.to->tenant);
  attempts.stop(open);
  if (auto* of = gates.find(open.what.row.endpoint))
    --of->running;
}

void partition_state::settle(const open_attempt& open,
                             const settlement_plan& plan,
                             attempt_result&& result) {
  auto out = settlement_of(open.what, plan);
  out.status = result.status;
  out.error = result.error;
  out.started = open.started;
  out.endpoint_version = open.version;
  // As it was measured where it was made: on a busy machine this actor hears of
  // it late. What nobody answered for has no such time.
  out.duration = result.timings.total > 0ms
                     ? result.timings.total
                     : duration_cast<milliseconds>(now() - open.started);
  log_attempt(options, open.what, plan, &result, out.duration);
  if (plan.state != delivery_state::succeeded) {
    // Without a response, the column holds the explanation of the error.
    out.response =
        std::move(result.status ? result.body_excerpt : result.detail);
    for (const auto& secret : open.what.to->hidden)
      redact(out.response, secret);
  }
  keep(std::move(out));
}

void partition_state::settle_unsent(const work& what,
                                    const settlement_plan& plan) {
  auto out = settlement_of(what, plan);
  out.sent = false;
  out.started = now();
  if (plan.state == delivery_state::held) {
    out.then = store::settlement::step::none;
    health().held.add();
  } else {
    log_attempt(options, what, plan, nullptr, {});
  }
  keep(std::move(out));
}

void partition_state::keep(store::settlement&& outcome) {
  restart.note(outcome);
  const auto settler = options.outcomes->put(std::move(outcome));
  if (restart.has_inherited())
    restart.wait_for(options.outcomes->came());
  if (settler)
    self->send(*settler, atom::settle_v);
}

store::settlement
partition_state::settlement_of(const work& what,
                               const settlement_plan& plan) const {
  store::settlement out;
  out.partition = options.lease.partition;
  out.epoch = options.lease.epoch;
  out.delivery = what.row.id;
  out.endpoint = what.row.endpoint;
  out.event = what.row.event;
  out.attempts = what.row.attempts;
  out.state = plan.state;
  out.reason = plan.reason;
  out.wait = plan.wait;
  out.moved_from = what.row.moved_from;
  out.scheduled_for = what.row.scheduled_for;
  out.location = what.row.location;
  out.prefetch_mark = what.prefetch_mark;
  describe_stream(what, out);
  // Operators are told of it by this name.
  if (plan.reason == end_reason::exhausted
      || plan.reason == end_reason::expired)
    out.name = delivery_public_id(what.row.ref());
  return out;
}

void partition_state::drop(std::int64_t id) {
  const auto& row = attempts.at(id).what.row;
  const auto endpoint = row.endpoint;
  waiting.finish(endpoint, row.stream);
  attempts.erase(id);
  restart.release(id);
  // A trial waits for what is in flight, and a delivery that ended without a
  // request has not used up the probe.
  if (const auto* of = gates.find(endpoint);
      of && (of->word.circuit_open || (of->trying != 0 && of->running == 0)))
    gates.set_lane(*of);
}

} // namespace postrider::actors
