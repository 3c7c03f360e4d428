#include "actors/store_watch.hpp"
#include "actors/stores.hpp"
#include "actors/supervision/metered.hpp"
#include "core/limits/tenant_limits.hpp"
#include "store/queue/health_store.hpp"

#include <caf/actor_system.hpp>
#include <caf/stateful_actor.hpp>
#include <caf/typed_event_based_actor.hpp>

namespace postrider::actors {

namespace {

using namespace std::chrono_literals;

constexpr auto upkeep_every = 30s;
constexpr auto round_every = 1s;
// An unchanged sample is stored again before the API takes it for stale.
constexpr int rounds_between_samples = 5;

struct health_store_state {
  static constexpr const char* name = "health_store";
  using pointer = metered_pointer<health_store_actor, health_store_state>;

  explicit health_store_state(pointer owner) : self{owner} {}

  moved move(const store::health_move& what) {
    if (auto revision = health->move(what))
      return {revision, {}};
    return {std::nullopt, health->record(what.endpoint)};
  }

  /// Whoever holds the first partition does it for all.
  void upkeep() {
    if (counters->meters.backlog.wanted)
      // A failure is on record; the next round tries again.
      static_cast<void>(watch.run<bool>(store_query::upkeep, [&] {
        counters->meters.health.rescued.add(
            static_cast<unsigned>(health->rescue_held()));
        return true;
      }));
    self->delayed_send(self, upkeep_every, atom::tick_v);
  }

  void run_round() {
    store_bottlenecks();
    odd_round = !odd_round;
    // Only a node that delivers has tenants' limits.
    if (odd_round && tenants) {
      record_uptime();
      read_limits();
    }
    self->delayed_send(self, round_every, atom::again_v);
  }

  void record_uptime() {
    static_cast<void>(watch.run<bool>(store_query::upkeep, [&] {
      health->record_uptime();
      return true;
    }));
  }

  void read_limits() {
    static_cast<void>(watch.run<bool>(store_query::upkeep, [&] {
      tenant_limits::overrides all;
      for (const auto& one : health->tenant_limits())
        all.emplace(one.tenant,
                    tenant_limits::limits{one.max_in_flight, one.rate});
      tenants->override(std::move(all));
      return true;
    }));
  }

  void store_bottlenecks() {
    auto current = counters->limited.all();
    if (current == stored
        && (current.empty() || ++unchanged < rounds_between_samples))
      return;
    static_cast<void>(watch.run<bool>(store_query::upkeep, [&] {
      health->store_bottlenecks(current);
      stored = std::move(current);
      unchanged = 0;
      return true;
    }));
  }

  pointer self;
  bottlenecks stored;
  int unchanged = 0;
  bool odd_round = false;
  store_watch watch;
  counters_ptr counters;
  std::shared_ptr<tenant_limits> tenants;
  std::unique_ptr<store::health_store> health;
};

health_store_actor::behavior_type
health_store(health_store_state::pointer self, store_options options,
             std::shared_ptr<tenant_limits> tenants) {
  auto& st = self->state;
  st.health =
      std::make_unique<store::health_store>(options.database, options.node);
  st.watch = {health_store_state::name, options.log, options.counters};
  st.counters = options.counters;
  st.tenants = std::move(tenants);
  self->send(self, atom::again_v);
  self->delayed_send(self, upkeep_every, atom::tick_v);
  return {
      [&st](atom::move, const store::health_move& what) {
        return st.watch.run<moved>(store_query::health,
                                   [&] { return st.move(what); });
      },
      [&st](atom::hold, const chunk_query& q) {
        return st.watch.run<store::chunk_done>(store_query::health, [&] {
          return st.health->hold(q.endpoint, q.partition, q.epoch, q.after);
        });
      },
      [&st](atom::sweep, const store::ending_search& search) {
        return st.watch.run<store::found_endings>(store_query::upkeep, [&] {
          return st.health->find_endings(search);
        });
      },
      [&st](atom::tick) { st.upkeep(); },
      [&st](atom::again) { st.run_round(); },
  };
}

} // namespace

health_store_actor spawn_health_store(caf::actor_system& system,
                                      store_options options,
                                      std::shared_ptr<tenant_limits> tenants) {
  return system.spawn<caf::detached>(health_store, std::move(options),
                                     std::move(tenants));
}

} // namespace postrider::actors
