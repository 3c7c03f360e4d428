#pragma once

#include "core/model.hpp"
#include "store/database.hpp"
#include "store/queue/endings.hpp"

#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <vector>

namespace postrider::store {

class session;

/// The open deliveries, for a process that hands them to a broker while no node
/// delivers. Throws `error`; not thread-safe.
class handover_queue {
public:
  /// Of one tenant, or of all if it is empty. Later deliveries are left alone.
  handover_queue(database where, std::string tenant);
  ~handover_queue();

  /// The nodes that hold the lease of a partition or a source, or are too old
  /// to know the reason `drained`.
  std::vector<std::string> blocking_nodes();
  std::int64_t count();
  /// Deliveries that are not due yet. They stay, as do those that have expired.
  std::int64_t count_scheduled();
  /// The next ones by id, in any state; at most 1,000.
  std::vector<delivery> next_page();

  /// Records them as cancelled. A delivery that has ended already is skipped.
  void end(std::span<const ending> ended);

private:
  std::unique_ptr<session> link_;
  std::string tenant_;
  std::int64_t cursor_ = 0;
  std::int64_t highest_ = 0;
};

} // namespace postrider::store
