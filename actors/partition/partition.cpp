#include "actors/partition/partition.hpp"

#include "actors/partition/attempt_spans.hpp"
#include "actors/partition/partition_state.hpp"
#include "core/failpoint.hpp"
#include "core/ordering/withdrawal.hpp"
#include "core/public_id.hpp"
#include "core/retry/reset.hpp"
#include "targets/http/batch.hpp"

#include <caf/actor_system.hpp>

#include <algorithm>
#include <utility>

namespace postrider::actors {

using namespace std::chrono;

void partition_state::claimed(const work_list& some) {
  if (!restart.entered()) {
    restart.postpone(some);
    return;
  }
  POSTRIDER_FAILPOINT("partition.claimed");
  id_list back;
  if (restart.is_active())
    restart.expire(options.outcomes->ended(), now());
  if (!recent.empty() && !some.empty())
    expire_recent(some.front().read_at);
  for (const auto& one : some) {
    doubted.erase(one.row.id);
    if (draining || attempts.contains(one.row.id))
      continue;
    if (restart.is_outdated(one.row)) {
      back.push_back(one.row.id);
      leave_stream(one, false); // its outcome may have been a failure
      continue;
    }
    if (is_deadly(one))
      continue;
    if (one.to && has_moved(*one.to)) {
      defer_in_database(one, store::settlement::step::forward);
      continue;
    }
    handling = one.row.id;
    if (one.to) {
      auto& of = guard_of(one.to);
      if (of.to->version < one.to->version)
        learn_late(of, one.to);
      if (const auto how = of.admit(one.row); how != admission::line) {
        turn_away(one, how, back);
        continue;
      }
      if (block_if_behind(one))
        continue;
      if (!waiting.knows(one.row.endpoint)) {
        waiting.configure(one.row.endpoint, one.to->order,
                          one.to->max_in_flight);
        gates.set_lane(of);
      } else if (of.trying == one.row.id) {
        gates.set_lane(of);
      }
    }
    attempts.add(one);
    waiting.add(one.row);
  }
  handling = 0;
  if (!back.empty())
    self->send(with.reader, atom::left_v, std::move(back));
  pump();
}

void partition_state::pump() {
  if (poison.is_active(self->clock())) {
    pump_carefully();
    return;
  }
  if (poison.has_mark() && !poison.is_marking()) {
    end_turn();
    clear_record();
  }
  http_job_list jobs;
  const auto send = [&] {
    if (!jobs.empty())
      self->send(with.worker, atom::attempt_v, std::move(jobs));
  };
  try {
    begin_all(jobs);
  } catch (...) {
    send(); // those before it have begun
    throw;
  }
  handling = 0;
  send();
  ask_for_tokens();
}

void partition_state::begin_all(http_job_list& jobs) {
  while (!draining && now() < good_until) {
    const auto next = waiting.take();
    if (!next)
      break;
    if (!begin(*next, jobs))
      break;
  }
}

bool partition_state::begin(const delivery& row, http_job_list& jobs) {
  handling = row.id;
  POSTRIDER_FAILPOINT("partition.begin");
  auto& open = attempts.at(row.id);
  if (const auto end = refuse(open.what)) {
    settle_unsent(open.what, *end);
    trial_is_void(open.what);
    leave_stream(open.what, true);
    drop(row.id);
    return true;
  }
  auto& of = guard_of(open.what.to);
  if (const auto until = options.ours->backoff_until(row.endpoint, now())) {
    gates.wait_for_timer(row.endpoint);
    pump_in(*until - now());
    waiting.put_back(row);
    return true;
  }
  if (targets::is_batched(*open.what.to)) {
    begin_batch(of, open, jobs);
    return true;
  }
  if (!opens(*open.what.to) || !tenant_lets(of, open)) {
    waiting.put_back(row);
    return true;
  }
  POSTRIDER_FAILPOINT("partition.begin." + open.what.event->type);
  // May fail, and nothing has begun then.
  start_request(of, open,
                options.tracer ? encode_traced(open)
                               : encode(open.what, *open.what.event),
                jobs);
  return true;
}

void partition_state::start_request(guard& of, open_attempt& open,
                                    targets::message&& request,
                                    http_job_list& jobs) {
  attempts.start(open, now());
  open.concurrency = ++of.running;
  open.probe = of.word.circuit_open;
  if (open.probe)
    of.probed = of.word.probe;
  const auto& to = open.what.to;
  jobs.push_back({{std::move(request), to, connect_timeout_of(*to),
                   timeout_of(*to), options.begin_before, options.abort_after},
                  std::make_shared<attempt_ticket>(inbox, open.ticket)});
}

targets::message partition_state::encode_traced(open_attempt& open) {
  auto traceparent = start_span(*options.tracer, open);
  if (traceparent.empty())
    return encode(open.what, *open.what.event);
  auto event = *open.what.event;
  event.traceparent = std::move(traceparent);
  return encode(open.what, event);
}

targets::message partition_state::encode(const work& what,
                                         const event_content& event) {
  const auto began = steady_clock::now();
  auto out = targets::target_of(*what.to).encode(
      {*what.to, what.row, options.around.wall_clock()}, event, options.wire);
  meters().signing.observe(steady_clock::now() - began);
  meters().signed_v1.add(what.to->keys.size());
  return out;
}

milliseconds partition_state::timeout_of(const endpoint& to) const {
  return to.timeout.count() > 0 ? to.timeout : options.timeout;
}

milliseconds partition_state::connect_timeout_of(const endpoint& to) const {
  return to.connect_timeout.count() > 0 ? to.connect_timeout
                                        : options.connect_timeout;
}

std::optional<settlement_plan> partition_state::refuse(const work& what) const {
  if (!what.to || what.to->deleted)
    return settlement_plan{
        delivery_state::cancelled, end_reason::endpoint_deleted, {}};
  if (const auto why = withdrawal_of(*what.to, what.row.id))
    return settlement_plan{delivery_state::cancelled, *why, {}};
  // The payload can be read before the notice of its erasure arrives.
  if (what.event && what.event->erased)
    return settlement_plan{
        delivery_state::cancelled, end_reason::payload_erased, {}};
  if (!what.event || !what.to->target
      || (!what.to->locked
          && !targets::target_of(*what.to).is_usable(
              *what.to, options.around.wall_clock())))
    return settlement_plan{delivery_state::failed, end_reason::unusable, {}};
  if (attempts_since_reset(what.row) >= limit_of(what))
    return settlement_plan{delivery_state::failed, end_reason::exhausted, {}};
  if (remaining(what) <= 0ms)
    return settlement_plan{delivery_state::failed, end_reason::expired, {}};
  return std::nullopt;
}

int partition_state::limit_of(const work& what) {
  return what.row.max_attempts > 0 ? what.row.max_attempts
                                   : what.to->retry.max_attempts;
}

milliseconds partition_state::remaining(const work& what) const {
  return what.row.remaining - duration_cast<milliseconds>(now() - what.read_at);
}

void partition_state::endpoints_changed(const endpoint_list& changed) {
  for (const auto& to : changed) {
    if (has_moved(*to)) {
      release_moved(to->id);
      continue;
    }
    if (!to->locked)
      gates.unlock(to->id);
    if (auto* of = gates.find(to->id)) {
      of->to = to;
      note_availability(*of);
      self->send(of->breaker, atom::changed_v, to);
    }
    if (!to->withdrawn.empty())
      end_withdrawn(*to);
    if (!waiting.knows(to->id))
      continue;
    waiting.configure(to->id, to->order, to->max_in_flight);
    if (const auto* of = gates.find(to->id))
      waiting.link(to->id, of->linked_group());
    for (auto& [id, open] : attempts)
      if (open.what.row.endpoint == to->id && !open.running)
        open.what.to = to;
  }
  pump();
}

/// What was taken back ends without waiting for its turn, and leaves nothing of
/// its payload behind. What is in flight ends as it does, but for good.
void partition_state::end_withdrawn(const endpoint& to) {
  const auto rows = waiting.clear(to.id);
  std::vector<delivery> staying;
  for (const auto& row : rows) {
    const auto why = withdrawal_of(to, row.id);
    if (!why) {
      staying.push_back(row);
      continue;
    }
    const auto& what = attempts.at(row.id).what;
    settle_unsent(what, {delivery_state::cancelled, *why, {}});
    trial_is_void(what);
    attempts.erase(row.id);
    restart.release(row.id);
  }
  if (staying.empty())
    return;
  waiting.configure(to.id, to.order, to.max_in_flight);
  if (const auto* of = gates.find(to.id))
    gates.set_lane(*of);
  for (const auto& row : staying)
    waiting.add(row);
}

/// The word of a change was lost or is still to come: until the breaker has
/// spoken of it nothing more begins, as the endpoint may have become sick.
void partition_state::learn_late(guard& of, const endpoint_ptr& to) {
  if (of.word.what == permit::mode::open) {
    of.word.what = permit::mode::wait;
    gates.set_lane(of);
  }
  endpoints_changed({to});
  // A report of nothing is answered with its word.
  self->send(of.breaker, atom::report_v, health_report{});
}

void partition_state::renew(time_point until) {
  good_until = until;
  pump();
}

/// Said again and again until what it leads to was heard.
void partition_state::drain() {
  draining = true;
  reported = false;
  for (const auto& row : waiting.clear())
    attempts.erase(row.id);
  report_if_drained();
}

void partition_state::report_if_drained() {
  if (!draining || reported || !restart.entered() || waiting.in_flight() > 0)
    return;
  // What was settled so far has to be written before another node reads.
  if (options.outcomes->tell_when_written(self))
    return;
  reported = true;
  self->send(with.supervisor, atom::drained_v, options.lease.partition);
}

namespace {

partition_actor::behavior_type
partition(partition_ptr self, partition_options options, partition_peers with) {
  auto& st = self->state;
  st.options = std::move(options);
  st.with = std::move(with);
  st.poison.start(st.options.lease, st.now());
  self->set_down_handler([&st](caf::down_msg& what) { st.down(what); });
  self->delayed_send(self, seconds{1}, atom::tick_v);
  st.enter();
  return {
      [&st](atom::claimed, const work_list& some) { st.claimed(some); },
      [&st](atom::finished) { st.collect(); },
      [&st](atom::endpoints, const endpoint_list& changed) {
        st.endpoints_changed(changed);
      },
      [&st](atom::permit, std::int64_t endpoint, const permit& word) {
        st.permitted(endpoint, word);
      },
      [&st](atom::gate, std::int64_t endpoint) { st.gate_set(endpoint); },
      [&st](atom::own, std::int64_t endpoint) { st.gate_read(endpoint); },
      [&st](atom::clock, const clock_list& all) { st.clock(all); },
      [&st](atom::free, const std::string& tenant) {
        st.gates.release_tenant(tenant);
        st.pump();
      },
      [&st](atom::renew, time_point until) { st.renew(until); },
      [&st](atom::drain) { st.drain(); },
      [&st](atom::apply, const live_options_ptr& fresh) { st.apply(fresh); },
      [&st](atom::again) { st.again(); },
      [&st](atom::start) { st.enter(); },
      [&st](atom::tick) { st.tick(); },
  };
}

} // namespace

partition_actor spawn_partition(caf::actor_system& system,
                                partition_options options,
                                partition_peers with) {
  return system.spawn(partition, std::move(options), std::move(with));
}

} // namespace postrider::actors
