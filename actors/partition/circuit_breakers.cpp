#include "actors/partition/circuit_breakers.hpp"

#include "actors/breaker/breaker.hpp"
#include "actors/partition/bottlenecks.hpp"
#include "actors/supervision/ending.hpp"
#include "core/endpoint_versions.hpp"
#include "core/ordering/stream_rules.hpp"
#include "core/retry/delivery_rules.hpp"

#include <caf/actor_system.hpp>

#include <algorithm>

namespace postrider::actors {

using namespace std::chrono;

endpoint_gate& circuit_breakers::gate_of(const endpoint_ptr& to) {
  auto* known = gates_.find(to->id);
  auto& of = known ? *known : gates_.add(to);
  of.used = context_.now();
  if (!known) {
    ++context_.health().breakers;
    spawn(of, false);
  }
  return of;
}

void circuit_breakers::spawn(endpoint_gate& of, bool successor) {
  const auto& options = context_.options;
  of.word = {};
  of.trying = 0;
  of.failures = 0;
  of.asked = of.unconfirmed = false;
  of.breaker = spawn_breaker(
      context_.self->system(),
      {options.lease, options.health, options.log, options.counters, successor},
      of.to, context_.self, context_.peers.health);
  context_.self->monitor(of.breaker);
}

void circuit_breakers::restart(const caf::down_msg& what) {
  const auto place = std::ranges::find_if(gates_, [&](const auto& item) {
    return item.second.breaker == what.source;
  });
  if (place == gates_.end())
    return;
  const auto& options = context_.options;
  ++options.counters->restarts;
  options.log(level::error, partition_context::component,
              "a circuit breaker actor failed; restarting it");
  if (!failures_.failed(context_.now())) {
    options.log(level::error, partition_context::component,
                "circuit breaker actors exceeded the restart limit");
    context_.self->quit(caf::exit_reason::unhandled_exception);
    return;
  }
  queues_.allow(place->first, 0); // until its successor's first permit
  spawn(place->second, true);
}

void circuit_breakers::end(endpoint_gate& of) {
  note_availability(of, true);
  context_.self->demonitor(of.breaker->address());
  end_actor(of.breaker);
  gates_.erase(of.to->id);
  --context_.health().breakers;
}

constexpr std::chrono::seconds breaker_idle_time{30};

time_point circuit_breakers::next_idle() {
  const auto now = context_.now();
  auto next = time_point::max();
  for (const auto& [endpoint, of] : gates_) {
    const auto idle_at = of.used + breaker_idle_time;
    next = std::min(next, idle_at > now ? std::max(idle_at, now + 1s)
                                        : now + breaker_idle_time);
  }
  return next;
}

void circuit_breakers::end_idle() {
  const auto now = context_.now();
  for (auto next = gates_.begin(); next != gates_.end();) {
    auto& [endpoint, of] = *next++;
    // Longer for one that knows more than the database.
    const auto keep_for = of.word.keep ? 3600s : breaker_idle_time;
    if (of.running == 0 && of.at_gate == 0 && !queues_.knows(endpoint)
        && now - of.used >= keep_for)
      end(of);
  }
  outages_.expire(now);
}

void circuit_breakers::end_all() {
  for (const auto& [endpoint, of] : gates_) {
    end_actor(of.breaker);
    if (of.skipped)
      context_.options.counters->unavailable.set(endpoint, false);
    --context_.health().breakers;
  }
}

void circuit_breakers::apply(const live_options_ptr& fresh) {
  for (const auto& [endpoint, of] : gates_)
    context_.self->send(of.breaker, atom::apply_v, fresh);
}

void circuit_breakers::update(endpoint_gate& of, const endpoint_ptr& to) {
  const bool voided = voids_permit(*to, *of.to);
  of.to = to;
  note_availability(of);
  if (!voided)
    return context_.self->send(of.breaker, atom::changed_v, to);
  of.unconfirmed = true;
  gates_.set_lane(of);
  confirm_update(of);
  if (of.word.what != permit::mode::open)
    return;
  // The old permit must not apply again if the next one is lost.
  of.word.what = permit::mode::wait;
  context_.self->send(of.breaker, atom::report_v,
                      health_report{.sign = {}, .failures = of.failures});
}

/// A permit does not say which revision it is for, and an earlier one may be on
/// its way. The response to a request comes after all of those.
void circuit_breakers::confirm_update(const endpoint_gate& of) {
  context_.self->request(of.breaker, 5s, atom::changed_v, of.to)
      .then(
          [this, sent = of.to] {
            auto* gate = gates_.find(sent->id);
            if (!gate || voids_permit(*gate->to, *sent)
                || !std::exchange(gate->unconfirmed, false))
              return;
            gates_.set_lane(*gate);
            resume_();
          },
          [](const caf::error&) {}); // left to `ask_again`
}

void circuit_breakers::ask_again(endpoint_gate& of) {
  if (of.unconfirmed)
    confirm_update(of);
  else
    context_.self->send(of.breaker, atom::changed_v, of.to);
  // An empty report gets a permit in response.
  context_.self->send(of.breaker, atom::report_v,
                      health_report{.sign = {}, .failures = of.failures});
}

void circuit_breakers::ask_for_tokens() {
  for (const auto endpoint : gates_.metered()) {
    auto& of = *gates_.find(endpoint);
    if (of.asked || of.unconfirmed || of.word.what != permit::mode::open
        || !of.circuit_allows())
      continue;
    if (const auto many = queues_.wanted(endpoint); many > 0) {
      of.asked = true;
      // One batch may take all that waits, and spare tokens would add up.
      context_.self->send(of.breaker, atom::want_v, of.to->batch ? 1 : many);
    }
  }
}

void circuit_breakers::excuse_faults() {
  const auto now = context_.now();
  for (auto& [endpoint, of] : gates_) {
    const auto since = std::exchange(of.excused_until, now);
    if (of.word.what == permit::mode::trial && since != time_point{}
        && current_fault(of, now))
      context_.self->send(of.breaker, atom::report_v,
                          health_report{.sign = {}, .excused = now - since});
  }
}

void circuit_breakers::report(endpoint_gate& of, const open_attempt& leader,
                              const attempt_result& result,
                              const settlement_plan& plan) {
  const auto& to = *leader.what.to;
  const auto& row = leader.what.row;
  // False for the probe of a circuit breaker that has been restarted since.
  const bool held_probe = of.trying == row.id;
  if (held_probe)
    of.trying = 0;
  const bool succeeded = plan.effect == health_effect::clears;
  of.failing = plan.effect == health_effect::transient;
  if (!of.failing)
    of.failing_since.reset();
  else if (row.attempts == 0)
    of.failing_since = of.failing_since.value_or(leader.started);
  const bool timed_out = !result.status
                         && (result.error == attempt_error::timeout_response
                             || result.error == attempt_error::write_timeout
                             || result.error == attempt_error::connect_timeout);
  note_stalling(of, timed_out || plan.effect == health_effect::rate_limited);
  if (succeeded)
    of.recent.add(of.used);
  if (!held_probe && !leader.probe) {
    if (succeeded && !of.word.listen) {
      ++of.successes;
      return;
    }
    if (plan.effect == health_effect::none && plan.pause.count() == 0)
      return;
  }
  // Retries do not open the circuit, except those of a split batch or a broker
  // outage: they follow each other without a growing backoff.
  const bool first = row.attempts == 0
                     || of.splitter.current(leader.batch.part) != 0
                     || is_broker_outage(to, context_.options.health,
                                         plan.effect, result.error);
  of.failures += succeeded ? 0 : 1;
  context_.self->send(of.breaker, atom::report_v,
                      health_report{.sign = {.effect = plan.effect,
                                             .first = first,
                                             .trial = held_probe,
                                             .asked = plan.asked,
                                             .probe = leader.probe,
                                             .payload = plan.payload,
                                             .timed_out = timed_out,
                                             .concurrency = leader.concurrency,
                                             .started = leader.started,
                                             .auth_retried = row.auth_retried},
                                    .successes = std::exchange(of.successes, 0),
                                    .pause = plan.pause,
                                    .recent_rate = of.recent.per_second(),
                                    .last_success = of.recent.last(),
                                    .blocks_for = blocking_time(
                                        to, row, plan, context_.timeout_of(to)),
                                    .failures = of.failures});
  if (succeeded)
    return;
  gates_.set_lane(of);
  of.word.listen = true; // until the next permit
}

void circuit_breakers::cancel_probe(const delivery& row) {
  auto* of = gates_.find(row.endpoint);
  if (!of || of->trying != row.id)
    return;
  of->trying = 0;
  context_.self->send(of->breaker, atom::gate_v);
}

void circuit_breakers::note_availability(endpoint_gate& of, bool leaving) {
  const auto& to = *of.to;
  const bool stopped =
      !leaving && (of.word.circuit_open || to.locked || of.is_closed());
  const auto scope = stopped && to.order == ordering::strict ? to.scope() : 0;
  if (const auto was = std::exchange(of.outage_scope, scope); was != scope) {
    if (was != 0)
      outages_.end(was, to.id, context_.now(), longest_gap_timeout(to));
    if (scope != 0)
      outages_.begin(scope, to.id);
  }
  // After `resume` or `enable`, the permit opens only once that is recorded.
  const bool opening = to.health.is_recovering() && !to.locked
                       && !of.word.circuit_open
                       && of.word.what != permit::mode::park;
  const bool skipped = !leaving && to.group != 0 && to.order == ordering::fifo
                       && ((stopped && !opening) || of.stalling);
  if (std::exchange(of.skipped, skipped) == skipped)
    return;
  context_.options.counters->unavailable.set(to.id, skipped);
  if (!leaving)
    gates_.link(of);
}

void circuit_breakers::note_stalling(endpoint_gate& of, bool stalling) {
  if (std::exchange(of.stalling, stalling) != stalling)
    note_availability(of);
}

} // namespace postrider::actors
