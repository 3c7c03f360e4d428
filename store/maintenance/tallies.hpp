#pragma once

#include "core/tally.hpp"
#include "store/database.hpp"
#include "store/queue/settler.hpp"

#include <chrono>
#include <cstdint>
#include <map>
#include <memory>
#include <unordered_map>
#include <vector>

namespace postrider::store {

class session;

/// Keeps what became of attempts for the statistics. Throws `error`; not
/// thread-safe.
class tallies {
public:
  explicit tallies(database where);
  ~tallies();

  /// Adds them, by endpoint, to the present five minutes, and to the sums of
  /// their tenants and of all.
  void add(const std::unordered_map<std::int64_t, tally>& fresh);
  /// Adds them to the installation's ten-second steps at these times.
  void add_fine(const std::map<std::chrono::sys_seconds, tally>& fresh);
  /// Adds up to `limit` deliveries that ended outside a node's settler, and
  /// returns them. No other call, on any node, gets the same ones.
  std::vector<settlement> add_uncounted(int limit);

  /// For other periodic work on the same thread.
  session& link();

private:
  class impl;
  std::unique_ptr<impl> impl_;
};

} // namespace postrider::store
