#include "actors/partition/partition.hpp"

#include "actors/partition/bottlenecks.hpp"
#include "actors/partition/permit_follower.hpp"
#include "actors/partition/poison_isolation.hpp"
#include "actors/partition/request_sender.hpp"
#include "actors/partition/result_handler.hpp"
#include "actors/supervision/metered.hpp"
#include "core/failpoint.hpp"

#include <caf/actor_system.hpp>

#include <string>
#include <utility>

namespace postrider::actors {

using namespace std::chrono;

namespace {

/// Connects the parts of a partition actor. Each part uses only those that are
/// declared before it.
struct partition_state {
  static constexpr const char* name = partition_context::component;

  explicit partition_state(partition_actor::pointer self) : context{self} {}
  ~partition_state();
  partition_state(const partition_state&) = delete;
  partition_state& operator=(const partition_state&) = delete;

  void enter();
  void inherit(const flights& left);
  void claimed(const work_list& rows);
  void clock(const clock_list& notices);
  void collect();
  void pump();
  void again();
  void tick();
  bool is_calm();
  void schedule_tick();
  void resume_ticks();

  partition_context context;
  lines queues;
  restart_recovery restart;
  stream_outages outages;
  endpoint_gates gates{queues, restart};
  delivery_table deliveries{queues, restart};
  partition_lease lease{context, queues, deliveries, restart};
  outcome_writer outcomes{context, restart, outages};
  circuit_breakers breakers{context, queues, gates, outages,
                            [this] { pump(); }};
  strict_streams streams{context,  queues, deliveries, outcomes,
                         breakers, gates,  outages};
  permit_follower permits{context,    queues,   gates,
                          deliveries, breakers, streams};
  delivery_intake intake{context,  queues,  gates, deliveries, outcomes,
                         breakers, streams, lease, restart};
  poison_isolation poison{context, queues, deliveries,
                          intake,  lease,  [this] { pump(); }};
  result_handler results{context,  queues,   gates,   deliveries,
                         outcomes, breakers, streams, intake};
  slow_requests slow{context, gates, deliveries, results};
  request_sender sender{context,  queues,   gates,   deliveries,
                        outcomes, breakers, streams, slow};
  time_point tick_at = time_point::max(); ///< of the timer that counts
  int calm_ticks = 0;                     ///< in a row
  bool paused = false;
};

// The second one withdraws what the first has published or asked about.
constexpr int calm_ticks_before_pause = 2;

/// Leaves what is in flight to a successor, so that it is not sent again.
partition_state::~partition_state() {
  const auto& options = context.options;
  breakers.end_all();
  options.counters->limited.set(options.lease.partition, {});
  // The successor's requests do not count against their tenants' limits.
  for (auto& [id, open] : deliveries)
    if (std::exchange(open.seated, false))
      options.tenants->leave(open.what.to->tenant);
  results.hand_over();
  auto left = deliveries.hand_over();
  for (const auto& [endpoint, of] : gates)
    if (of.running > 0)
      left.endpoints.push_back(of.to);
  if (restart.entered())
    options.flights->leave(options.lease, std::move(left), context.handling);
}

/// Begins once its predecessor has ended.
void partition_state::enter() {
  if (restart.entered())
    return;
  const auto& options = context.options;
  const auto partition = options.lease.partition;
  flights left;
  const auto how = options.flights->enter(options.lease, left);
  if (how == flight_board::arrival::early) {
    context.self->delayed_send(context.self, 10ms, atom::start_v);
    return;
  }
  restart_recovery::outcome_map recent;
  // Everything is read once more for a successor.
  if (how == flight_board::arrival::heir)
    recent = options.outcomes->recent(partition);
  else
    options.flights->note_recovered(partition, context.self->id());
  options.outcomes->begins(partition);
  restart.enter(std::move(recent), outcomes.position(), context.now());
  if (!left.open.empty())
    inherit(left);
  deliveries.inbox()->belongs_to(context.self);
  for (const auto& rows : restart.take_postponed())
    claimed(rows);
  collect();
}

void partition_state::inherit(const flights& left) {
  for (const auto& to : left.endpoints)
    breakers.gate_of(to);
  for (const auto& open : left.open) {
    auto& of = breakers.gate_of(open.what.to);
    if (open.what.row.trial)
      of.trying = open.what.row.id;
    of.running += open.role == request_role::leader;
    gates.open_lane(of);
  }
  deliveries.adopt(left);
  // The health clock may have started a gate with an older version.
  for (const auto& to : left.endpoints)
    intake.update(to);
  context.options.log(level::info, name,
                      "resuming with " + std::to_string(left.open.size())
                          + " in-flight attempts");
}

void partition_state::claimed(const work_list& rows) {
  if (!restart.entered())
    return restart.postpone(rows);
  POSTRIDER_FAILPOINT("partition.claimed");
  resume_ticks();
  if (restart.is_active())
    restart.expire(context.options.outcomes->ended(), context.now());
  intake.admit(rows);
  pump();
}

void partition_state::clock(const clock_list& notices) {
  resume_ticks();
  if (lease.is_draining())
    return;
  for (const auto& [to, held] : notices) {
    if (lease.is_reserved(to->id, to.get()))
      continue;
    breakers.gate_of(to);
    intake.update(to);
    if (const auto* of = gates.find(to->id))
      context.self->send(of->breaker, atom::clock_v, held);
  }
  pump();
}

void partition_state::collect() {
  slow.collect();
  if (results.collect())
    pump();
  else
    lease.report_if_drained();
}

/// Starts what may start.
void partition_state::pump() {
  const auto next = [this]() -> open_attempt* {
    if (poison.is_active())
      return poison.take();
    return lease.allows_start() ? deliveries.take() : nullptr;
  };
  try {
    while (auto* leader = next())
      sender.start(*leader, poison.is_active());
  } catch (...) {
    sender.flush(); // those before it have started
    throw;
  }
  context.handling = 0;
  sender.flush();
  if (lease.is_draining())
    lease.report_if_drained();
  else
    breakers.ask_for_tokens();
}

void partition_state::again() {
  context.timer_fired();
  gates.timer_fired();
  queues.stop_awaiting();
  permits.send_postponed();
  pump();
}

/// Any message may be lost, so this asks again for whatever is awaited.
void partition_state::tick() {
  if (context.now() < tick_at)
    return;
  const auto& options = context.options;
  enter();
  collect();
  slow.withdraw_overdue();
  bool moves_on = results.fail_silent();
  moves_on |= intake.end_expired();
  if (restart.entered()) {
    intake.report_missing();
    if (const auto settler = options.outcomes->unheard())
      context.self->send(*settler, atom::settle_v);
    if (restart.has_recovered(options.outcomes->ended()))
      options.flights->note_recovered(options.lease.partition,
                                      context.self->id());
    if (!lease.is_draining()) {
      permits.repeat_overdue();
      moves_on |= gates.release_all_tenants();
    }
  }
  if (moves_on)
    pump();
  breakers.excuse_faults();
  breakers.end_idle();
  streams.expire({});
  publish_bottlenecks(context, queues, gates);
  calm_ticks =
      is_calm() ? std::min(calm_ticks + 1, calm_ticks_before_pause) : 0;
  schedule_tick();
}

/// Whether a tick has nothing to do but end idle circuit breakers.
bool partition_state::is_calm() {
  return deliveries.begin() == deliveries.end() && restart.entered()
         && restart.has_recovered(context.options.outcomes->ended())
         && !lease.is_draining() && outages.empty()
         && std::all_of(gates.begin(), gates.end(),
                        [](const auto& item) { return item.second.is_calm(); });
}

/// A node has hundreds of partitions, so the calm ones pause their ticks.
void partition_state::schedule_tick() {
  const bool pauses = calm_ticks >= calm_ticks_before_pause;
  if (std::exchange(paused, pauses) != pauses)
    lease.set_paused(pauses);
  tick_at = pauses ? breakers.next_idle() : context.now() + 1s;
  if (tick_at != time_point::max())
    context.self->scheduled_send(context.self, tick_at, atom::tick_v);
}

void partition_state::resume_ticks() {
  calm_ticks = 0;
  if (paused)
    schedule_tick();
}

partition_actor::behavior_type
partition(metered_pointer<partition_actor, partition_state> self,
          partition_options options, partition_peers with) {
  auto& st = self->state;
  st.context.options = std::move(options);
  st.context.peers = std::move(with);
  st.poison.begin_if_needed();
  self->set_down_handler([&st](caf::down_msg& what) {
    st.resume_ticks();
    st.breakers.restart(what);
  });
  st.schedule_tick();
  st.enter();
  return {
      [&st](atom::claimed, const work_list& rows) { st.claimed(rows); },
      [&st](atom::finished) { st.collect(); },
      [&st](atom::endpoints, const endpoint_list& changed) {
        st.resume_ticks();
        for (const auto& to : changed)
          st.intake.update(to);
        st.pump();
      },
      [&st](atom::permit, std::int64_t endpoint, const permit& next) {
        if (st.lease.is_draining())
          return;
        st.resume_ticks();
        st.permits.follow(endpoint, next);
        st.pump();
      },
      [&st](atom::gate, std::int64_t id) { st.permits.gate_confirmed(id); },
      [&st](atom::own, std::int64_t id) { st.permits.gate_read(id); },
      [&st](atom::clock, const clock_list& notices) { st.clock(notices); },
      [&st](atom::free, const std::string& tenant) {
        st.gates.release_tenant(tenant);
        st.pump();
      },
      [&st](atom::renew, time_point until) {
        if (st.paused) // the reader has asked for something
          st.resume_ticks();
        st.lease.renew(until);
        st.pump();
      },
      [&st](atom::drain) {
        st.resume_ticks();
        st.lease.drain();
      },
      [&st](atom::apply, const live_options_ptr& fresh) {
        apply_live(*fresh, st.context.options);
        st.breakers.apply(fresh);
      },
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
