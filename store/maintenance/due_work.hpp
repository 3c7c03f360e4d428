#pragma once

#include "store/database.hpp"

#include <cstdint>
#include <memory>
#include <string>

namespace postrider::store {

class session;

/// Counts the deliveries that a pass of `postrider process` waits for, on a
/// connection of its own. Throws `error`; not thread-safe.
class due_work {
public:
  struct remainder {
    /// Deliveries that existed when the pass began and could be sent now.
    /// Excludes those in the partitions of serving nodes that have sent a
    /// heartbeat since.
    std::int64_t deliveries = 0;
    /// Changes when any of them is attempted.
    std::string checksum;
    /// Some are under an unexpired lease whose owner may have died.
    bool awaits_lease = false;
  };

  explicit due_work(database where);
  ~due_work();
  due_work(const due_work&) = delete;
  due_work& operator=(const due_work&) = delete;

  void begin_pass();
  /// Reads the queue of every partition that is not excluded.
  remainder remaining();
  /// Whether a node has reported running this source since the pass began.
  bool is_relayed(const std::string& source);

private:
  std::unique_ptr<session> link_;
  std::int64_t last_delivery_ = 0;
  std::int64_t began_ = 0; ///< microseconds of the database's clock
};

} // namespace postrider::store
