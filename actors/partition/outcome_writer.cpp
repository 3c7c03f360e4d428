#include "actors/partition/outcome_writer.hpp"

#include "actors/partition/attempt_log.hpp"
#include "core/http/redirect.hpp"
#include "core/ordering/stream_rules.hpp"
#include "core/public_id.hpp"

#include <utility>

namespace postrider::actors {

void outcome_writer::attempted(const open_attempt& open,
                               const settlement_plan& plan,
                               const attempt_result& result) {
  auto out = describe(open.what, plan);
  out.status = result.status;
  out.error = result.error;
  out.started = open.started;
  out.endpoint_version = open.version;
  out.duration = result.timings.total;
  log_attempt(context_.options, open.what, plan, &result, out.duration);
  if (plan.state != delivery_state::succeeded)
    out.response = stored_response(result);
  put(std::move(out));
}

void outcome_writer::unsent(const work& what, const settlement_plan& plan) {
  auto out = describe(what, plan);
  out.sent = false;
  out.started = context_.now();
  if (plan.state == delivery_state::held) {
    out.then = store::settlement::step::none;
    context_.health().held.add();
  } else {
    log_attempt(context_.options, what, plan, nullptr, {});
  }
  put(std::move(out));
}

void outcome_writer::deferred(const work& what, store::settlement::step how) {
  auto out = describe(what, {delivery_state::held});
  out.sent = false;
  out.then = how;
  put(std::move(out));
}

store::settlement outcome_writer::describe(const work& what,
                                           const settlement_plan& plan) const {
  const auto& row = what.row;
  store::settlement out;
  out.partition = context_.options.lease.partition;
  out.epoch = context_.options.lease.epoch;
  out.delivery = row.id;
  out.endpoint = row.endpoint;
  out.event = row.event;
  out.attempts = row.attempts;
  out.state = plan.state;
  out.reason = plan.reason;
  out.wait = plan.wait;
  out.extension = plan.extension;
  out.outside_schedule = plan.outside_schedule;
  out.moved_from = row.moved_from;
  out.scheduled_for = row.scheduled_for;
  out.location = row.location;
  out.prefetch_mark = what.prefetch_mark;
  if (what.to && (is_in_strict_stream(*what.to, row) || row.was_blocked)) {
    out.timeout = context_.timeout_of(*what.to);
    out.since_outage = outages_.since(what.to->scope(), context_.now());
    // Nothing is blocked behind a queued row, unless an outage has held it.
    if (row.due != 0 || row.held || out.since_outage)
      out.then = store::settlement::step::advance;
  }
  // The notification to operators names it.
  if (plan.reason == end_reason::exhausted
      || plan.reason == end_reason::expired)
    out.name = delivery_public_id(row.ref());
  return out;
}

void outcome_writer::put(store::settlement&& outcome) {
  restart_.note(outcome);
  const auto settler = context_.options.outcomes->put(std::move(outcome));
  if (restart_.has_inherited())
    restart_.wait_for(position());
  if (settler)
    context_.self->send(*settler, atom::settle_v);
}

} // namespace postrider::actors
