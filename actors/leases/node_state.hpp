#pragma once

#include "actors/leases/lease_timer.hpp"
#include "actors/leases/node_supervisor.hpp"
#include "actors/leases/partition_loads.hpp"
#include "actors/supervision/metered.hpp"
#include "core/limits/cluster_shares.hpp"
#include "core/supervision/clock_skew.hpp"
#include "core/supervision/restarts.hpp"

#include <caf/stateful_actor.hpp>
#include <caf/typed_event_based_actor.hpp>
#include <caf/typed_response_promise.hpp>

#include <atomic>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <vector>

namespace postrider::actors {

struct node_state;
using node_ptr = metered_pointer<node_supervisor_actor, node_state>;

/// What the node supervisor knows. node_leases.cpp keeps the leases,
/// node_drivers.cpp sees to those who drive them, node_leaving.cpp gives back.
struct node_state {
  static constexpr const char* name = "node_supervisor";

  explicit node_state(node_ptr owner) : self{owner} {}
  /// Drivers don't outlive their supervisor.
  ~node_state();
  node_state(const node_state&) = delete;
  node_state& operator=(const node_state&) = delete;

  struct driven {
    store::lease lease;
    partition_actor driver;
    std::size_t worker = 0; ///< in `workers`
    /// Set once it drains.
    std::optional<store::lease_release> release = {};
    bool replacing = false; ///< its driver was told to end, to be started again
  };

  time_point now() const { return self->clock().now(); }

  // -- heartbeat -------------------------------------------------------------

  void tick();
  void beat();
  void ask();
  void fail_readiness();
  void look();
  /// Requests may start for `lock_grace` after the lock was last seen held.
  void confirm_lock(time_point asked);
  void doubt_lock();
  store::standing standing();
  void watch_progress();
  void weigh_connections(peer_health peers);
  lease_meters& meters();
  void answered(time_point asked, store::standing how,
                const store::heartbeat& got);
  void renewed(time_point asked, const store::heartbeat& got);
  void compare_clocks(const store::heartbeat& got);
  void drop_lost(const lease_list& held);
  void balance(const store::heartbeat& got);
  bool was_away() const;
  void note_return();
  void acquire(int count);
  void good_since(time_point asked);
  void reaches_store(bool yes);
  /// Gives up `count` partitions, if positive: the last in `spread_order`.
  void shed(int count);
  int active() const;

  // -- drivers ---------------------------------------------------------------

  void drive(const store::lease& lease);
  std::size_t worker_of(std::uint16_t partition) const;
  void follow(const store::lease& lease);
  void begin_drain(driven& one, std::optional<uuid> successor = {});
  void end(const partition_actor& driver);
  /// A driver that failed is started again under the same lease and goes on
  /// with what it had in flight.
  void down(const caf::down_msg& what);
  void publish();
  void apply(const live_options_ptr& fresh);

  // -- giving back -----------------------------------------------------------

  void drained(std::uint16_t partition, const id_list& busy);
  void give(const store::lease_release& what);
  /// One statement at a time: what is drained meanwhile goes with the next, so
  /// that a stop does not wait for one commit after another.
  void give_next();
  caf::result<bool> stop();
  void leave_if_done();
  /// Releases everything that is left, drained or not.
  void leave(bool clean);
  void release_all(bool clean);
  void answer(bool clean);

  node_ptr self;
  node_options options;
  lease_store_actor store;
  reader_actor reader;
  health_store_actor health;
  std::vector<http_worker_actor> workers;
  std::map<std::uint16_t, driven> mine;
  std::set<std::uint16_t> releasing;
  release_list returning; ///< of them: not told to the store yet
  bool giving = false;
  lease_timer timer;
  partition_loads loads;
  std::optional<cluster_shares> shares; ///< of tenants' limits
  time_point good_until{};
  time_point in_touch{};     ///< with the database, the last time
  time_point acquire_from{}; ///< no lease is taken before
  restarts failures;
  std::vector<caf::typed_response_promise<bool>> stopped;
  std::optional<bool> gone;  ///< left, and whether cleanly
  bool knows_leases = false; ///< by a heartbeat of its own
  bool changed = false;
  bool beating = false;
  bool looking = false;
  bool may_repeat = false;   ///< a heartbeat, before the next look
  bool out_of_touch = false; ///< a heartbeat has failed since
  clock_skew skew = clock_skew::none;
  std::chrono::milliseconds told_ahead{0}; ///< when it was last logged
  bool drain = false;                      ///< an operator wants it
  /// It has yet to get its share, for which the others even out their counts.
  bool joining = true;
  bool has_older_node = true; ///< until a heartbeat says otherwise
  std::string stuck;          ///< what stands still
  /// `stuck` is a missing connection, and partitions can still be drained.
  bool can_drain = false;
  /// A handover is logged once, when its last partition has drained.
  std::size_t unlogged_releases = 0;
  store::standing told = store::standing::working;
  bool stopping = false;
  bool left = false;
};

} // namespace postrider::actors
