#include "node/readiness.hpp"

#include "core/supervision/clock_skew.hpp"
#include "store/maintenance/database_facts.hpp"

#include <chrono>
#include <cstdlib>

namespace postrider::app {

namespace {

api::health_check check_clock(std::chrono::milliseconds ahead) {
  if (judge_clock(ahead) != clock_skew::too_large)
    return {"clock", true, ""};
  const auto seconds = ahead.count() / 1000;
  return {"clock", false,
          "this node's clock is " + std::to_string(std::abs(seconds))
              + (seconds > 0 ? " s ahead of" : " s behind")
              + " the database's; receivers may reject its signatures"};
}

api::health_check check_settings(unsigned unsafe, bool refuse) {
  if (unsafe == 0)
    return {"durability", true, ""};
  return {"durability", !refuse,
          "unsafe: accepted events can be lost because the database has "
              + store::describe_settings(unsafe)};
}

/// Named, and no reason to take the node away: the others' deliveries go on.
api::health_check check_secrets(std::uint64_t locked) {
  if (locked == 0)
    return {"secrets", true, ""};
  return {"secrets", true,
          "the deliveries of " + std::to_string(locked)
              + " endpoints are waiting for a master key missing from "
                "storage.secret_key_file"};
}

} // namespace

std::vector<api::health_check> readiness(const node_facts& of) {
  const auto& state = of.state;
  const auto sql_error = state.meters.store.failing.cause();
  const auto outage = state.storage_outage();
  const auto connections = state.connections.status();
  return {
      {"role", true, of.role},
      {"engine", of.gave_up.empty(), of.gave_up},
      {"migrations", state.migrated,
       state.migrated ? "" : "the schema has not been verified yet"},
      {"storage", outage.empty(), outage},
      {"connections", connections.ready, connections.cause},
      {"statements", sql_error.empty(), sql_error},
      {"progress", of.stalled.empty(), of.stalled},
      {"leases",
       state.leased || (state.awaits_partitions && of.role != "worker"),
       state.leased ? "" : "waiting for a share of the partitions"},
      check_settings(state.unsafe_settings, of.refuse_unsafe),
      check_secrets(state.locked_endpoints),
      check_clock(std::chrono::milliseconds{state.clock_ahead}),
      {"draining", !of.leaving, of.leaving ? "this node is stopping" : ""},
  };
}

} // namespace postrider::app
