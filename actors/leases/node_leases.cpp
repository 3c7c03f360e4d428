#include "actors/leases/node_state.hpp"

#include "actors/keeper.hpp"
#include "core/supervision/caution.hpp"
#include "core/supervision/fair_share.hpp"
#include "core/supervision/lease_spread.hpp"
#include "core/supervision/lock_watch.hpp"

#include <algorithm>
#include <utility>

namespace postrider::actors {

void node_state::tick() {
  if (left)
    return;
  const auto due = timer.take(options.heartbeat, options.takes_leases, now());
  self->delayed_send(self, due.next - now(), atom::tick_v);
  if (due.heartbeat
      || (due.look && shares && !out_of_touch && shares->is_negotiating()))
    beat();
  if (due.look) {
    may_repeat = true;
    look();
  }
}

void node_state::beat() {
  if (now() >= good_until) // they may be another's by now
    fail_readiness();
  watch_progress();
  ask();
}

void node_state::fail_readiness() {
  options.partition.counters->leased = false;
  options.partition.counters->awaits_partitions = false;
}

void node_state::look() {
  if (std::exchange(looking, true))
    return;
  self->request(store, options.lease_time, atom::peek_v)
      .then(
          [this, asked = now()](const store::node_changes& got) {
            looking = false;
            timer.note_alone(got.alone);
            if (got.same_session)
              confirm_lock(asked);
            else
              doubt_lock();
            for (const auto& [other, is_dead] : got.revoked)
              options.partition.log(
                  level::warn, name,
                  "ended the lease of node " + other
                      + (is_dead ? ", whose process has died"
                                 : ", which has lost its database connection"));
            if (!got.same_session || got.changed || !got.revoked.empty())
              ask();
          },
          [this](const caf::error&) { // the next heartbeat reports it
            looking = false;
            doubt_lock();
          });
}

void node_state::confirm_lock(time_point asked) {
  timer.succeeded();
  if (!options.fast_takeover)
    return;
  const auto was = options.partition.flights->allow_starts(asked + lock_grace);
  if (now() >= was)
    for (const auto& [partition, one] : mine)
      self->send(one.driver, atom::renew_v, good_until);
}

void node_state::doubt_lock() {
  timer.failed(now());
  timer.note_alone(false);
  if (options.fast_takeover)
    options.partition.flights->allow_starts({});
}

void node_state::watch_progress() {
  auto now_stuck = options.stalled();
  const auto connections = options.partition.counters->connections.status();
  const bool yields = now_stuck.empty() && connections.yields_partitions;
  if (yields)
    now_stuck = "a database connection that delivery needs is missing";
  can_drain = yields && connections.missing != connection_need::outcomes;
  if (now_stuck.empty() != stuck.empty())
    options.partition.log(now_stuck.empty() ? level::info : level::error, name,
                          now_stuck.empty()
                              ? "no longer stalled; acquiring leases again"
                              : now_stuck + "; releasing all leases");
  stuck = std::move(now_stuck);
  if (stuck.empty() || stopping)
    return;
  fail_readiness();
  joining = true;
  shed(active());
  publish();
}

store::standing node_state::standing() {
  // What is stuck can't come to an end either: others are to have it.
  if (!stuck.empty())
    return can_drain ? store::standing::yielding : store::standing::stalled;
  return stopping ? store::standing::leaving : store::standing::working;
}

void node_state::ask() {
  if (beating || left)
    return;
  beating = true;
  const auto how = standing();
  // Counted from before the question: the database's renewal is later.
  const auto asked = now();
  store::node_report report{how, joining, loads.measure(asked)};
  report.sweeps = !out_of_touch && !was_away() && asked >= acquire_from;
  if (shares)
    report.claims = shares->claims(asked);
  self->request(store, options.lease_time, atom::beat_v, std::move(report))
      .then(
          [this, asked, how](const store::heartbeat& got) {
            beating = false;
            answered(asked, how, got);
          },
          [this](const caf::error& fault) {
            beating = false;
            out_of_touch = true;
            doubt_lock();
            options.partition.counters->connections.heartbeat_failed();
            reaches_store(!is_outage(fault));
            options.partition.log(level::warn, name,
                                  "heartbeat failed: " + text_of(fault));
            leave_if_done();
          });
}

void node_state::answered(time_point asked, store::standing how,
                          const store::heartbeat& got) {
  told = how;
  reaches_store(true);
  weigh_connections(got.peers);
  if (how != store::standing::stalled) {
    renewed(asked, got);
    knows_leases = true;
  }
  // Only now, when it knows which partitions others have taken meanwhile.
  confirm_lock(asked);
  leave_if_done();
  // It has begun to stop, or moves again, while this was on its way.
  // News of its shares is repeated once for each look at most.
  if (told != standing()
      || (shares && shares->has_news() && std::exchange(may_repeat, false)))
    ask();
}

void node_state::weigh_connections(peer_health peers) {
  auto& connections = options.partition.counters->connections;
  const bool yielded = connections.status().yields_partitions;
  // Two more heartbeats, so that peers with the same trouble have said so.
  auto patience = std::max<std::chrono::milliseconds>(options.heartbeat * 3 / 2,
                                                      std::chrono::seconds{1});
  // A node that has just joined must not take what it cannot deliver.
  if (mine.empty() && !yielded)
    patience = {};
  connections.heartbeat(peers, options.takes_leases, patience, now());
  if (connections.status().yields_partitions != yielded)
    watch_progress();
}

/// The reader tells it of a node that reads; one without partitions asks the
/// database for nothing else.
void node_state::reaches_store(bool yes) {
  if (mine.empty())
    options.partition.counters->storage_up = yes;
}

void node_state::good_since(time_point asked) {
  // A margin before its end nothing new is begun, so that a node that can't
  // renew stops before another one starts.
  good_until = std::max(good_until, asked + options.lease_time * 4 / 5);
  for (const auto& [partition, one] : mine)
    options.partition.flights->extend(one.lease, good_until);
}

lease_meters& node_state::meters() {
  return options.partition.counters->meters.lease;
}

void node_state::renewed(time_point asked, const store::heartbeat& got) {
  note_return();
  options.partition.counters->others = got.live_nodes - 1;
  meters().renewed.add(got.held.size());
  compare_clocks(got);
  drop_lost(got.held);
  has_older_node = got.has_older_node;
  if (shares)
    shares->divide(
        got.claims, got.rank,
        std::chrono::floor<std::chrono::milliseconds>(
            options.partition.counters->database_now().time_since_epoch()));
  for (const auto& lease : got.held)
    follow(lease);
  meters().careful =
      std::count_if(got.held.begin(), got.held.end(), [](const auto& one) {
        return one.crashes >= careful_after;
      });
  good_since(asked);
  for (const auto& [partition, one] : mine) {
    if (options.partition.flights->wants_renewal(partition))
      self->send(one.driver, atom::renew_v, good_until);
    if (one.release)
      self->send(one.driver, atom::drain_v);
  }
  // Each word that somebody acts on is said once more with each heartbeat, as
  // it may have been lost.
  changed = true;
  if (!stopping && stuck.empty())
    balance(got);
  publish();
}

void node_state::compare_clocks(const store::heartbeat& got) {
  const auto ahead = got.clock_ahead;
  auto& known = *options.partition.counters;
  known.clock_ahead = ahead.count();
  known.database_clock = got.database_clock.count();
  const auto now_judged = judge_clock(ahead);
  // A jump is told once, wherever it leads.
  if (now_judged == skew && judge_clock(ahead - told_ahead) == clock_skew::none)
    return;
  skew = now_judged;
  told_ahead = ahead;
  options.partition.log(
      skew == clock_skew::none ? level::info : level::warn, name,
      "this node's clock is " + std::to_string(ahead.count())
          + " ms ahead of the database's"
          + (skew == clock_skew::none ? ""
                                      : "; check time synchronization (NTP)"));
}

void node_state::drop_lost(const lease_list& held) {
  for (auto place = mine.begin(); place != mine.end();) {
    const auto& one = place->second;
    if (std::find(held.begin(), held.end(), one.lease) != held.end()) {
      ++place;
      continue;
    }
    options.partition.log(level::warn, name,
                          "lost partition " + std::to_string(place->first));
    meters().lost.add();
    joining = true;
    loads.forget(place->first);
    options.partition.flights->abandon(one.lease);
    end(one.driver);
    place = mine.erase(place);
  }
}

void node_state::balance(const store::heartbeat& got) {
  timer.expect_partitions(false);
  if (std::exchange(drain, got.drain) != got.drain)
    options.partition.log(
        level::info, name,
        drain ? "draining: releasing all leases and acquiring none"
              : "drain cancelled");
  if (drain || !options.takes_leases || got.yields) {
    joining = true;
    shed(active());
    options.partition.counters->leased = true; // all that it should have
    return;
  }
  const auto change =
      fair_share_change(got.partitions, got.live_nodes, got.rank, active());
  const auto available = acquire_limit(got.free, active(), got.held_by_others);
  if (change > 0 && available > 0)
    acquire(std::min(change, available));
  else
    options.partition.counters->awaits_partitions = change > 0;
  // Otherwise counts may differ, because partitions have moved for their load.
  if (joining || got.other_is_joining || got.has_older_node) {
    shed(-change);
  } else {
    for (const auto& move : loads.moves(got, 2 * options.heartbeat, now()))
      begin_drain(mine.at(move.partition), move.to);
    timer.expect_partitions(loads.expects_partitions());
  }
  joining = joining && change > 0;
  // One that has had its share stays ready while there is more to be had: when
  // a node leaves, all the others would else be unready at once.
  if (change <= 0)
    options.partition.counters->leased = true;
}

int node_state::active() const {
  return static_cast<int>(
      std::count_if(mine.begin(), mine.end(),
                    [](const auto& item) { return !item.second.release; }));
}

void node_state::shed(int count) {
  std::vector<std::uint16_t> held;
  for (const auto& [partition, one] : mine)
    if (!one.release)
      held.push_back(partition);
  int kept = active() - count;
  for (const auto partition : spread_order(std::move(held), kept))
    if (kept-- <= 0)
      begin_drain(mine.at(partition));
}

bool node_state::was_away() const {
  return (out_of_touch || in_touch != time_point{})
         && now() >= in_touch + options.lease_time / 2;
}

/// What kept this node from the database may have kept the others from it: as
/// soon as they are back they renew what has expired meanwhile, and write what
/// they know. Whoever took it from them before would send it again (G6).
void node_state::note_return() {
  const bool away = was_away();
  const bool failed = std::exchange(out_of_touch, false);
  // The others may not have come back either before it was away once more.
  const bool still = failed && in_touch < acquire_from;
  in_touch = now();
  if (away || still)
    acquire_from =
        now() + std::max(options.lease_time / 4, options.heartbeat * 2);
}

void node_state::acquire(int count) {
  if (now() < acquire_from) {
    options.partition.counters->awaits_partitions = true;
    return;
  }
  self->request(store, options.lease_time, atom::acquire_v, count)
      .then(
          [this](const lease_list& got) {
            meters().acquired.add(got.size());
            if (!got.empty())
              options.partition.log(level::info, name,
                                    "acquired leases on "
                                        + std::to_string(got.size())
                                        + " partitions");
            if (stopping || drain || !stuck.empty()) {
              for (const auto& lease : got)
                give({lease, lease.load});
              return;
            }
            // `good_until` stays: these are good for longer, but those that
            // were held before are not.
            for (const auto& lease : got)
              drive(lease);
            publish();
            options.partition.counters->leased = true;
          },
          [this](const caf::error& fault) {
            options.partition.log(level::warn, name,
                                  "cannot acquire leases: " + text_of(fault));
          });
}

} // namespace postrider::actors
