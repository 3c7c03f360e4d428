#include "actors/connections/prober.hpp"

#include "actors/supervision/metered.hpp"
#include "store/connection_pool.hpp"
#include "store/history/history_watch.hpp"
#include "store/maintenance/login_probe.hpp"
#include "store/maintenance/space_probe.hpp"

#include <caf/actor_system.hpp>

#include <chrono>
#include <string>
#include <utility>

namespace postrider::actors {

namespace {

struct prober_state {
  static constexpr const char* name = "prober";
  using pointer = metered_pointer<prober_actor, prober_state>;

  explicit prober_state(pointer owner) : self{owner} {}

  /// After a failover its logins fail by design, and a new prober runs.
  bool is_replaced() const {
    return options.database.history && options.database.history->has_ended();
  }

  void round() {
    if (is_replaced())
      return;
    // A new process accepts the new cluster, and begins a history in it.
    if (options.database.known->was_upgraded())
      return give_up("the database was moved to a new cluster by pg_upgrade; "
                     "start this node again to use it");
    store::connection_pool::close_idle();
    auto& board = options.counters->connections;
    const auto began = std::chrono::steady_clock::now();
    if (const auto users = board.probe_due(began); !users.empty()) {
      const auto refusal = store::probe_logins(options.database, users);
      if (is_replaced())
        return;
      board.probed(began, refusal, std::chrono::steady_clock::now());
    }
    log_change(board.status().cause);
    watch_writes();
    self->delayed_send(self, connection_board::shortest_probe_pause,
                       atom::tick_v);
  }

  void watch_writes() {
    auto& writes = options.counters->meters.store.writes;
    const auto began = std::chrono::steady_clock::now();
    if (writes.is_probe_due(began)) {
      const bool succeeded = store::probe_space(options.database);
      writes.probed(began, succeeded, std::chrono::steady_clock::now());
    }
    const auto cause = writes.cause();
    if (std::exchange(cannot_write, !cause.empty()) == !cause.empty())
      return;
    if (cause.empty())
      options.log(level::info, name, "the database stores data again");
    else
      options.log(level::error, name, cause);
  }

  void log_change(const std::string& cause) {
    if (std::exchange(logged, cause) == cause)
      return;
    if (cause.empty())
      options.log(level::info, name, "database connections restored");
    else
      options.log(level::warn, name, cause);
  }

  pointer self;
  store_options options;
  std::function<void(std::string)> give_up;
  std::string logged;
  bool cannot_write = false;
};

prober_actor::behavior_type prober(prober_state::pointer self,
                                   store_options options,
                                   std::function<void(std::string)> give_up) {
  auto& st = self->state;
  st.options = std::move(options);
  st.give_up = std::move(give_up);
  self->send(self, atom::tick_v);
  return {
      [&st](atom::tick) { st.round(); },
  };
}

} // namespace

prober_actor spawn_prober(caf::actor_system& system, store_options options,
                          std::function<void(std::string)> give_up) {
  return system.spawn<caf::detached>(prober, std::move(options),
                                     std::move(give_up));
}

} // namespace postrider::actors
