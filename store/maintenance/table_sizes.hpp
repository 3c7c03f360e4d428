#pragma once

#include <cstdint>
#include <map>
#include <string>

namespace postrider::store {

class transaction;

struct table_size {
  std::int64_t bytes = 0; ///< with indexes and TOAST
  double rows = 0;        ///< an estimate
  /// For a recent day of events, those of `rows` that have an idempotency key.
  double keyed_rows = 0;
  /// DDL holds or awaits its lock, so `bytes` is that of its last analysis.
  bool locked = false;
};

/// Every table of the schema by its name, on Citus with all its shards. Reads
/// no row of theirs, holds the locks of one at a time, and does not wait for
/// those that are locked when it starts. Throws `error`.
std::map<std::string, table_size> read_table_sizes(transaction& work);

} // namespace postrider::store
