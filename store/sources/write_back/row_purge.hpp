#pragma once

#include "store/sources/outbox/outbox_table.hpp"

#include <chrono>

namespace postrider::store {

/// Deletes the rows that were marked longer ago than `retain`.
class row_purge {
public:
  row_purge(outbox_table& table, std::chrono::milliseconds retain)
      : table_{table}, retain_{retain} {}

  std::vector<std::string> problems();
  /// Deletes up to 1,000 rows if it is time to. Returns a warning if the server
  /// refuses, since that must not stop the source.
  std::optional<std::string> step();

private:
  void delete_batch();

  outbox_table& table_;
  std::chrono::milliseconds retain_;
  std::vector<std::string> expired_;
  bool has_more_ = false; ///< than fit into `expired_`
  std::chrono::steady_clock::time_point next_at_;
};

} // namespace postrider::store
