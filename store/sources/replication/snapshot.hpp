#pragma once

#include "store/sources/outbox/outbox_database.hpp"

#include <cstdint>
#include <vector>

namespace postrider::store {

/// Which committed transactions a session sees. Logical decoding has a commit
/// as soon as it is on disk, but other sessions see it only after the
/// synchronous standbys have confirmed it.
class transaction_snapshot {
public:
  /// Each of its rows goes to `add`.
  static constexpr const char* query =
      "select pg_snapshot_xmax(pg_current_snapshot()) union all "
      "select pg_snapshot_xip(pg_current_snapshot()) order by 1";

  static transaction_snapshot current(outbox_database& database);

  void add(sql_row row);
  /// An empty snapshot sees nothing.
  bool sees(std::uint32_t transaction) const;

private:
  /// Those in progress, then the first id from which all are.
  std::vector<std::uint32_t> hidden_;
};

/// The write transactions that have not ended for other sessions.
std::vector<std::uint32_t> running_transactions(outbox_database& database);

} // namespace postrider::store
