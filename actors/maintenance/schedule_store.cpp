#include "actors/maintenance/schedule_store.hpp"

#include "actors/store_watch.hpp"
#include "actors/supervision/metered.hpp"
#include "store/maintenance/scheduler.hpp"

#include <caf/actor_system.hpp>

#include <algorithm>
#include <memory>
#include <utility>

namespace postrider::actors {

namespace {

struct schedule_store_state;
using schedule_store_ptr =
    metered_pointer<schedule_store_actor, schedule_store_state>;

struct schedule_store_state {
  static constexpr const char* name = "schedule_store";
  static constexpr std::chrono::milliseconds longest_pause{500};
  // Deliveries that fall due close together are released in one transaction.
  static constexpr std::chrono::milliseconds shortest_pause{20};
  static constexpr std::chrono::seconds between_deletions{2};

  explicit schedule_store_state(schedule_store_ptr owner) : self{owner} {}

  void round() {
    auto pause = longest_pause;
    // The watch logs a failure, and the next round tries again.
    static_cast<void>(watch.run<bool>(store_query::upkeep, [&] {
      pause = step();
      return true;
    }));
    self->delayed_send(self, pause, atom::tick_v);
  }

  /// Returns the time until the next step.
  std::chrono::milliseconds step() {
    const auto next_due = scheduler->next_due().value_or(longest_pause);
    const int count = next_due.count() == 0 ? scheduler->release() : 0;
    if (count > 0)
      released();
    const bool served = next_due.count() == 0 && serve_deferred();
    if (const auto now = std::chrono::steady_clock::now(); now >= delete_at) {
      delete_at = now + between_deletions;
      scheduler->delete_drained();
    }
    if (served || count == store::scheduler::chunk)
      return {};
    return std::clamp(next_due, shortest_pause, longest_pause);
  }

  bool serve_deferred() {
    const auto turn = scheduler->release_deferred();
    if (!turn)
      return false;
    counters->throttled.note(turn->tenant, shared_resource::filters);
    if (turn->released > 0)
      released();
    return true;
  }

  schedule_store_ptr self;
  counters_ptr counters;
  store_watch watch;
  std::function<void()> released;
  std::unique_ptr<store::scheduler> scheduler;
  std::chrono::steady_clock::time_point delete_at;
};

schedule_store_actor::behavior_type
schedule_store(schedule_store_ptr self, store_options options,
               std::function<void()> released) {
  auto& st = self->state;
  st.scheduler = std::make_unique<store::scheduler>(options.database);
  st.watch = {schedule_store_state::name, std::move(options.log),
              options.counters};
  st.counters = options.counters;
  st.released = std::move(released);
  self->send(self, atom::tick_v);
  return {
      [&st](atom::tick) { st.round(); },
  };
}

} // namespace

schedule_store_actor spawn_schedule_store(caf::actor_system& system,
                                          store_options options,
                                          std::function<void()> released) {
  return system.spawn<caf::detached>(schedule_store, std::move(options),
                                     std::move(released));
}

} // namespace postrider::actors
