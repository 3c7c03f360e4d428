#pragma once

#include "store/citus/workers.hpp"
#include "store/pg/pg.hpp"
#include "store/queue/publisher_watch.hpp"
#include "store/queue/reader.hpp"

#include <chrono>
#include <cstdint>
#include <optional>
#include <set>
#include <string>

namespace postrider::store {

class reader::impl {
public:
  explicit impl(database where);

  struct position {
    new_rows ids; ///< without rows
    std::string snapshot;
    std::int64_t now = 0;
  };

  position peek();
  /// Nothing on plain PostgreSQL. On Citus, a position such that every
  /// transaction that had ended by then has committed on all workers.
  std::optional<position> committed_position();
  /// On a worker if there is a position.
  pg::rows run(const std::optional<position>& at, const pg::statement& what,
               const pg::params& given);
  new_rows rows_seen(const pg::rows& found, const std::optional<position>& at);
  /// Throws when the connection is not the one of the last start.
  void expect_the_same();
  /// Reconnects if ids went back, as after a data-only restore into tables that
  /// are in use. The new connection then finds that the history has ended.
  void expect_rising(std::int64_t allocated);

  pg::connection link;
  pg::connection writer; ///< opened only for sequence numbers and endings
  citus::workers workers;
  std::uint64_t opened = 0; ///< as of the last start
  std::int64_t highest_allocated = 0;
  publisher_watch publishing;
  /// The lowest floor of any partition at the last start. After a start, late
  /// rows are looked for from id 0.
  std::int64_t floor = 0;

  /// What `is_quiet` found last. It holds while the snapshot stays the same.
  struct {
    read_state seen;
    std::string snapshot;
    std::chrono::steady_clock::time_point until;
  } quiet;

  /// Builds endpoints of what a statement found, and notes which are locked.
  std::vector<endpoint_ptr> take(const pg::rows& found);

  secret_keys_ptr keys;          ///< may be null
  std::set<std::int64_t> locked; ///< of what was read last
  std::chrono::steady_clock::time_point look_at{};
};

/// Rows of `delivery` as the statements in `reader_statements.hpp` list them.
delivery read_delivery(const pg::rows& from, int row);

pg::array array_of(std::span<const std::int64_t> values);
pg::array array_of(std::span<const std::uint16_t> partitions);

} // namespace postrider::store
