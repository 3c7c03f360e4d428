#pragma once

#include "store/pg/link.hpp"

#include <string>

namespace postrider::store {

class session;

/// Completes a pending DETACH PARTITION CONCURRENTLY in the background. The
/// server first waits for the snapshots that are open when it starts, which can
/// take minutes but blocks no reader or writer of the parent. Gives up after 10
/// minutes, or when destroyed. Throws `error`; not thread-safe.
class partition_detacher {
public:
  explicit partition_detacher(database where);
  ~partition_detacher();
  partition_detacher(const partition_detacher&) = delete;
  partition_detacher& operator=(const partition_detacher&) = delete;

  /// Does nothing while a transaction can still see `table` through `parent`.
  /// Requires `!running()`.
  void start(session& catalog, const std::string& parent,
             const std::string& table);

  /// Does not block. Throws once if the statement has failed.
  bool running();

private:
  database where_;
  link link_;
};

} // namespace postrider::store
