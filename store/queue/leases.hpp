#pragma once

#include "core/limits/tenant_claim.hpp"
#include "core/supervision/connection_board.hpp"
#include "core/supervision/load_balancer.hpp"
#include "core/uuid.hpp"
#include "store/database.hpp"

#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

namespace postrider::store {

/// The exclusive, fenced right to drive one partition.
struct lease {
  std::uint16_t partition = 0;
  std::int64_t epoch = 0;
  /// How often in a row it was taken from a holder that had not given it back.
  int crashes = 0;
  /// The delivery that has been the end of too many holders; 0: none.
  std::int64_t culprit = 0;
  double load = 0; ///< attempts per second under its previous owner
  /// The endpoints and order groups to which a former owner may still be
  /// sending, by ascending id.
  std::vector<std::int64_t> reserved = {};
  /// Another node may own the partition. This one has only a reservation left.
  bool handed_over = false;

  friend bool operator==(const lease& a, const lease& b) {
    return a.partition == b.partition && a.epoch == b.epoch;
  }
};

/// How a lease is given up.
struct lease_release {
  lease what;
  double load = 0;
  /// The endpoints and order groups that have requests in flight. They stay
  /// reserved until the lease is released again without them.
  std::vector<std::int64_t> busy = {};
  /// It gets the partition if it is working. Otherwise any node may take it.
  std::optional<uuid> successor = {};
};

/// What a node says of itself: others count only those that work for the fair
/// share.
enum class standing {
  working,
  leaving, ///< it is being stopped; what it still holds is renewed
  stalled, ///< something in it stands still; nothing is renewed
  /// Stored as `stalled`, but leases are renewed until they are released.
  yielding,
};

/// What a heartbeat tells the other nodes.
struct node_report {
  standing how = standing::working;
  bool joining = false; ///< it does not have its share of the partitions yet
  node_load load = {};
  tenant_claims claims = {};
  bool sweeps = true; ///< it frees what belongs to expired nodes
};

struct heartbeat {
  /// What this node holds after renewal. A lease that is missing was lost.
  std::vector<lease> held;
  /// Those that take leases: they work, nobody wants them drained, and their
  /// role lets them. With this node, whether it does or not.
  int live_nodes = 1;
  int rank = 0;       ///< how many of the others come before this one
  bool drain = false; ///< an operator wants this node to hold none
  /// This is a processor and a serving node is alive, so it should hold none.
  bool yields = false;
  int partitions = 0;      ///< how many there are in all
  int free = 0;            ///< unowned or expired
  std::int64_t epochs = 0; ///< their sum, which rises with each change of owner
  /// Of each other live node, in the order of `rank`.
  std::vector<int> held_by_others;
  std::vector<node_load> loads;
  std::vector<tenant_claims> claims;
  bool other_is_joining = false;
  /// It balances by count alone, and would ignore reservations.
  bool has_older_node = false;
  peer_health peers;
  /// This node's wall clock less the database's, as far as the time that the
  /// answer took lets it be known.
  std::chrono::milliseconds clock_ahead{0};
  /// The database's clock less this node's monotonic one.
  std::chrono::microseconds database_clock{0};
};

/// What a look between two heartbeats has found.
struct node_changes {
  /// It has had its connection, and so its lock, since the last heartbeat.
  bool same_session = false;
  bool changed = false; ///< a heartbeat would find something new
  /// The nodes whose leases it has ended early.
  struct revocation {
    std::string name;
    bool is_dead = false; ///< for certain
  };
  std::vector<revocation> revoked = {};
  bool alone = false; ///< it is the only node, and has every partition
};

/// Leases of one node, on a connection of its own. Throws `error`; not
/// thread-safe. After a throw the next call connects again.
///
/// The role `process` shares partitions only with other processors.
class leases {
public:
  /// With `fast_takeover`, a node that has lost its connection loses its leases
  /// after `lock_grace`, and one whose process has died on this host at once.
  leases(database where, uuid node, std::string name,
         std::chrono::milliseconds lease_time, std::string version = {},
         std::string role = "all", bool fast_takeover = false);
  ~leases();

  /// One transaction: renews the node's lease, takes back its partitions that
  /// expired unclaimed, frees those of expired nodes, and counts.
  heartbeat beat(const node_report& report = {},
                 connection_need missing = connection_need::none);

  /// Writes nothing, unless it revokes the lease of another node.
  node_changes watch();

  /// Takes up to `count` free or expired partitions (`SKIP LOCKED`), each
  /// under a new epoch, in their `spread_order`.
  std::vector<lease> acquire(int count);

  /// Gives these back, if still held under the same epoch.
  void release(std::span<const lease_release> given);

  /// Puts on record which delivery is being handled with care; 0: none. False
  /// when the lease is not this node's any more.
  bool mark(const lease& under, std::int64_t delivery);

  /// Gives everything back and removes the node's row.
  void leave();

private:
  class impl;
  std::unique_ptr<impl> impl_;
};

} // namespace postrider::store
