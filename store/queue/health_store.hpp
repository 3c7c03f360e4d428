#pragma once

#include "core/limits/bottleneck_board.hpp"
#include "core/model.hpp"
#include "store/database.hpp"
#include "store/queue/endings.hpp"

#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace postrider::store {

/// A change of an endpoint's health, on its way into the database.
struct health_move {
  std::int64_t endpoint = 0;
  std::int64_t epoch = 0; ///< of the lease of its partition
  std::int64_t known = 0; ///< the revision that it changes
  std::string name;       ///< the endpoint's public id
  health_state state = health_state::healthy;
  health_cause cause = health_cause::none;
  bool by_receiver = false; ///< the origin; else the engine
  int rung = 0;
  /// From now on; nothing: there is none.
  std::optional<std::chrono::milliseconds> trial_in;
  bool in_incident = false; ///< keeps, or begins, `suspended_since`
  std::chrono::milliseconds retire_after{0};
  /// How much of the time since then counts towards `retire_after`, if not all.
  std::optional<std::chrono::milliseconds> suspended_for;
  std::optional<std::chrono::milliseconds> pause_for;
  bool shedding = false;
  int held_max = 0;
  bool releasing = false;
};

/// How far a long change of an endpoint's open deliveries has come.
struct chunk_done {
  std::int64_t upto = 0; ///< ids up to there are done
  int rows = 0;          ///< that were changed
  bool whole = false;    ///< nothing is left
};

/// In-flight caps and rates of tenants that have their own.
struct tenant_limit {
  std::string tenant;
  std::optional<int> max_in_flight;
  std::optional<double> rate;
};

/// Moves the health of endpoints and what is open for them. Chunks are small,
/// so that no lock is long and others go on between them. Everything is fenced
/// by the lease. Throws `error`; not thread-safe.
class health_store {
public:
  health_store(database where, uuid node);
  ~health_store();

  /// The new revision; nothing when it was not made: the partition or the row
  /// is no longer as it was known.
  std::optional<std::int64_t> move(const health_move& what);

  /// What is on record of an endpoint.
  health_record record(std::int64_t endpoint);

  /// Holds what is queued or due for an endpoint, ids above `after` first, a
  /// chunk of it.
  chunk_done hold(std::int64_t endpoint, std::uint16_t partition,
                  std::int64_t epoch, std::int64_t after);

  /// See `ending_finder`.
  found_endings find_endings(const ending_search& search);

  /// Releases held deliveries whose endpoint holds none, on any node. Returns
  /// the number of endpoints.
  int rescue_held();

  /// Notes that a node is running. After a time in which none did, each call
  /// postpones the disabling of up to `chunk_size` endpoints by that time.
  void record_uptime(int chunk_size = 500);

  /// Replaces this node's sample, and deletes those older than an hour.
  void store_bottlenecks(const bottlenecks& current);

  /// All tenants that have limits of their own.
  std::vector<tenant_limit> tenant_limits();

private:
  class impl;
  std::unique_ptr<impl> impl_;
};

} // namespace postrider::store
