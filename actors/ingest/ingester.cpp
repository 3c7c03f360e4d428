#include "actors/ingest/ingester.hpp"

#include "actors/keeper.hpp"
#include "actors/supervision/metered.hpp"
#include "actors/supervision/request_watch.hpp"
#include "core/failpoint.hpp"
#include "core/limits/commit_pacer.hpp"

#include <caf/actor_system.hpp>
#include <caf/stateful_actor.hpp>
#include <caf/typed_event_based_actor.hpp>

#include <algorithm>
#include <cstdint>
#include <optional>
#include <utility>

namespace postrider::actors {

namespace {

struct ingester_state;
using ingester_ptr = metered_pointer<ingester_actor, ingester_state>;

struct ingester_state {
  static constexpr const char* name = "ingester";
  using duration = time_point::duration;
  /// On Citus a commit costs several statements for each shard.
  static constexpr std::chrono::milliseconds citus_linger{250};
  /// How long the regular stores are all busy before the reserve is used.
  static constexpr std::chrono::milliseconds reserve_after{20};
  /// A commit of this many events costs little more than their rows.
  static constexpr std::size_t large_commit = 64;
  using connection = ingest_queue::connection;

  explicit ingester_state(ingester_ptr owner) : self{owner} {}

  void tick() {
    if (timer && *timer <= self->clock().now())
      timer.reset();
    commit();
  }

  /// As long as no store is idle nobody has to tell of more calls.
  void commit() {
    POSTRIDER_FAILPOINT("ingester.commit");
    while (!idle.empty()) {
      const auto waiting = options.inbox->events();
      if (waiting > 0 && !since)
        since = self->clock().now();
      const auto wait = waiting == 0 ? duration::max() : lingers(waiting);
      if (wait <= duration{0}) {
        if (!commit_some(idle.size() == 1 && under_way > 0
                             ? connection::last_regular
                             : connection::regular))
          return wake_in(options.linger); // another tenant may come
      } else if (options.inbox->tell_at(waiting == 0 ? 1 : enough())) {
        if (waiting > 0)
          wake_in(wait);
        return;
      }
    }
    use_reserve();
  }

  /// It polls, since the inbox tells of the number of events, not of tenants.
  void use_reserve() {
    if (!options.reserve || reserve_is_busy)
      return;
    const auto left = last_began + (distributed ? citus_linger : reserve_after)
                      - self->clock().now();
    if (left > duration{0})
      wake_in(left);
    else if (!commit_some(connection::reserve))
      wake_in(reserve_after / 2);
  }

  bool commit_some(connection by) {
    const auto calls = options.inbox->take(self, by, options.most);
    if (calls.empty())
      return false;
    const auto began = self->clock().now();
    const bool is_regular = by != connection::reserve;
    const auto store = is_regular ? idle.back() : *options.reserve;
    if (is_regular) {
      idle.pop_back();
      since.reset();
      last_began = began;
      paced_until = pacer.begin(began, calls.size(), options.commit_interval);
      // What could not share this commit has waited already.
      if (options.inbox->events() > 0)
        paced_until = began;
    } else {
      reserve_is_busy = true;
    }
    const bool is_counted = is_regular && !ingest_queue::is_large(calls);
    if (is_counted)
      options.counters->ingests = ++under_way;
    auto asked =
        watch.ask(self, options.patience, store, atom::ingest_v, calls);
    const auto id = asked.id();
    asked.then(
        [this, store, id, began, calls, is_counted](const fresh_ptr& made) {
          watch.done(id);
          options.inbox->release(self, calls, made->too_costly);
          freed(store, is_counted);
          distributed = made->distributed;
          if (made->too_costly) {
            paced_until = began;
            return commit();
          }
          if (is_counted)
            remember(calls, self->clock().now() - began);
          committed(made);
        },
        [this, store, calls, id, is_counted](const caf::error& fault) {
          watch.done(id);
          options.inbox->release(self, calls, false);
          freed(store, is_counted);
          failed(calls, fault);
        });
    return true;
  }

  /// How long what waits may wait for more.
  duration lingers(std::size_t waiting) const {
    const auto now = self->clock().now();
    const duration beside_another = distributed ? citus_linger : options.linger;
    auto until = waiting < unpaced_size() ? paced_until : now;
    if (waiting < like_last_commit())
      until = std::max(
          until, *since + (under_way > 0 ? beside_another : last_took / 2));
    return until - now;
  }

  /// So many events wait for no others.
  std::size_t enough() const {
    const bool is_paced = self->clock().now() < paced_until;
    return std::max(like_last_commit(), is_paced ? unpaced_size() : 0);
  }

  std::size_t unpaced_size() const {
    return std::min(large_commit, options.most);
  }

  std::size_t like_last_commit() const {
    if (under_way > 0)
      return options.most;
    return std::max<std::size_t>(1, distributed ? last_events * 15 / 16
                                                : last_events * 3 / 4);
  }

  void remember(const ingest_batch& calls, duration took) {
    // After one tenant's long commit, others must not wait for half of that.
    last_took = std::min<duration>(took, 2 * reserve_after);
    last_events = 0;
    // Those that have waited are committed with the callers' next events.
    // Otherwise two groups of callers would keep taking turns.
    if (distributed) {
      last_took = std::min<duration>(took, citus_linger);
      last_events = options.inbox->events();
      since.reset();
    }
    for (const auto& call : calls)
      last_events += call->count();
    last_events = std::min(last_events, options.most);
  }

  void wake_in(duration wait) {
    const auto at = self->clock().now() + wait;
    if (timer && *timer <= at)
      return;
    timer = at;
    self->delayed_send(self, wait, atom::tick_v);
  }

  void freed(const ingest_store_actor& store, bool was_counted) {
    if (was_counted)
      options.counters->ingests = --under_way;
    if (options.reserve && store == *options.reserve)
      reserve_is_busy = false;
    else
      idle.push_back(store);
  }

  void committed(const fresh_ptr& made) {
    if (!distributed) // where a small commit does not need every server
      options.counters->storage_up = true;
    if (const auto reader = options.inbox->reader())
      self->send(*reader, atom::fresh_v, made);
    options.ring();
    commit();
  }

  /// Whether it was stored is unknown: the callers repeat with their keys.
  void failed(const ingest_batch& calls, const caf::error& fault) {
    // The prober logs a missing connection once.
    if (!is_outage(fault) || options.counters->connections.status().ready)
      options.log(level::warn, name, "commit failed: " + text_of(fault));
    for (const auto& call : calls)
      call->finish(ingest_status::unavailable, {});
    commit();
  }

  ingester_ptr self;
  ingester_options options;
  request_watch watch;
  std::vector<ingest_store_actor> idle;
  std::uint64_t under_way = 0;     ///< commits that are worth waiting for
  std::size_t last_events = 0;     ///< of the last commit
  duration last_took{0};           ///< the same
  std::optional<time_point> since; ///< what waits was first seen
  std::optional<time_point> timer;
  time_point last_began; ///< the latest commit on a regular store
  commit_pacer pacer;
  time_point paced_until; ///< a small commit begins no earlier
  bool reserve_is_busy = false;
  bool distributed = false;
};

ingester_actor::behavior_type ingester(ingester_ptr self,
                                       ingester_options options,
                                       std::vector<ingest_store_actor> stores) {
  auto& st = self->state;
  st.options = std::move(options);
  st.idle = std::move(stores);
  st.options.counters->ingests = 0; // of the one before it
  return {
      [&st](atom::ingest) { st.commit(); },
      [&st](atom::apply, const live_options_ptr& fresh) {
        apply_live(*fresh, st.options);
      },
      [&st](atom::tick) { st.tick(); },
      [&st](atom::again) { st.watch.look(st.self); },
  };
}

} // namespace

ingester_actor spawn_ingester(caf::actor_system& system,
                              ingester_options options,
                              std::vector<ingest_store_actor> stores) {
  const auto inbox = options.inbox;
  auto counters = options.counters;
  const bool detached = options.own_thread;
  auto out =
      detached ? system.spawn<caf::detached>(ingester, std::move(options),
                                             std::move(stores))
               : system.spawn(ingester, std::move(options), std::move(stores));
  inbox->open(out, std::move(counters));
  return out;
}

} // namespace postrider::actors
