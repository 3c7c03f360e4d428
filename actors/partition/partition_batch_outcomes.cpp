#include "actors/partition/partition_state.hpp"
#include "core/ordering/withdrawal.hpp"
#include "core/public_id.hpp"
#include "core/retry/reset.hpp"

#include <algorithm>
#include <string>
#include <utility>

// Ends the request of a batch: each delivery gets its own outcome, or all go
// back into their queues. The leader leaves last, so that the successor of an
// actor that crashes here still finds the result's ticket.

namespace postrider::actors {

namespace {

bool is_open(const settlement_plan& plan) {
  return plan.state == delivery_state::retrying
         || plan.state == delivery_state::held;
}

bool is_throttled(const settlement_plan& plan) {
  return plan.effect == health_effect::rate_limited || plan.pause.count() > 0;
}

void log_split(const log_sink& log, const endpoint& to, std::size_t events,
               const attempt_result& result) {
  log_fields about;
  about.endpoint = endpoint_public_id(to.public_id);
  log(level::info, partition_state::name,
      "splitting a batch of " + std::to_string(events) + " after "
          + (result.status ? "status " + std::to_string(*result.status)
                           : std::string{to_string(result.error)}),
      about);
}

} // namespace

bool partition_state::finish_batch(open_attempt& leader,
                                   attempt_result& result) {
  const auto members = attempts.members_of(leader);
  auto& of = guard_of(leader.what.to);
  waiting.stop_awaiting(of.to->id);
  // With the same jitter they are due together, and form a batch again.
  const auto jitter = options.around.chance();
  auto plan = plan_for(leader, result, jitter);
  if (is_ours(leader, result, plan)) {
    note_stalling(of, true);
    requeue_companions(leader);
    stop_running(leader);
    defer(leader.what.row.id);
    return false;
  }
  std::vector<settlement_plan> plans(members.size(), plan);
  if (plan.state == delivery_state::succeeded) {
    of.splitter.note_success();
  } else {
    std::ranges::transform(members, plans.begin(), [&](const auto* open) {
      return plan_for(*open, result, jitter);
    });
    const bool is_final = !std::ranges::all_of(plans, is_open);
    if (of.splitter.splits({members.size(), leader.batch.bytes,
                            attempts_since_reset(leader.what.row) + 1, is_final,
                            is_throttled(plan)},
                           result, now())) {
      split_batch(of, leader, result, plan);
      return true;
    }
  }
  report_health(of, leader, result, plan);
  record_batch(of, leader, result, plans);
  return true;
}

void partition_state::record_batch(guard& of, open_attempt& leader,
                                   attempt_result& result,
                                   std::vector<settlement_plan>& plans) {
  const auto members = attempts.members_of(leader);
  result.headers.clear(); // not recorded, so not worth a copy for each
  for (std::size_t i = 0; i < members.size(); ++i) {
    auto own = result;
    follow_permit(of, plans[i]);
    if (const auto why = withdrawal_of(*of.to, members[i]->what.row.id))
      end_for_good(*why, plans[i], own);
    settle(*members[i], plans[i], std::move(own));
  }
  bool any_open = false;
  for (std::size_t i = 0; i < members.size(); ++i) {
    any_open = any_open || is_open(plans[i]);
    // The end of one must not let a follower pass those before it.
    if (is_open(plans[i]) || !any_open)
      leave_stream(members[i]->what, !any_open);
    if (members[i] != &leader)
      drop_companion(*members[i]);
  }
  end_request(of, leader);
}

/// Uses no attempt. The circuit breaker hears only of what the receiver said
/// about the whole endpoint.
void partition_state::split_batch(guard& of, open_attempt& leader,
                                  const attempt_result& result,
                                  const settlement_plan& plan) {
  const auto members = attempts.members_of(leader);
  log_split(options.log, *of.to, members.size(), result);
  const auto first = of.splitter.new_part();
  const auto second = of.splitter.new_part();
  for (std::size_t i = 0; i < members.size(); ++i)
    members[i]->batch.part = 2 * i < members.size() ? first : second;
  if (is_throttled(plan) || plan.effect == health_effect::gone)
    report_health(of, leader, result, plan);
  requeue_companions(leader);
  stop_running(leader);
  const auto row = leader.what.row;
  if (draining || shut_out(leader.what))
    return drop(row.id);
  leader.what.to = of.to;
  // Not `put_back`, which would return the rate token that the request used.
  waiting.add(row);
  waiting.finish(row.endpoint, row.stream);
  if (of.word.circuit_open)
    gates.set_lane(of);
}

void partition_state::requeue_companions(open_attempt& leader) {
  const auto to = guard_of(leader.what.to).to;
  for (auto* open : attempts.members_of(leader)) {
    if (open == &leader)
      continue;
    attempts.stop(*open);
    if (draining || shut_out(open->what)) {
      drop_companion(*open);
      continue;
    }
    const auto& row = open->what.row;
    open->what.to = to; // it may have been cancelled while in flight
    waiting.add(row);
    waiting.finish_companion(row.endpoint, row.stream);
  }
  leader.batch.members.clear();
}

} // namespace postrider::actors
