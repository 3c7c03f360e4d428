#pragma once

#include "store/database.hpp"

#include <chrono>
#include <memory>
#include <optional>
#include <string>

namespace postrider::store {

class session;

/// Queues scheduled deliveries when they are due, by the database's clock. Any
/// number of nodes may call it at once. A release is one statement, so a
/// stalled caller holds no lock.
/// Throws `error`; not thread-safe.
class scheduler {
public:
  /// The most deliveries that one call changes.
  static constexpr int chunk = 1'000;

  explicit scheduler(database where);
  ~scheduler();

  /// Until the next scheduled delivery is due; zero if one is.
  std::optional<std::chrono::milliseconds> next_due();

  /// How many left the schedule; 0 while another node is releasing.
  int release();

  struct deferred_turn {
    std::string tenant;
    int released = 0;
  };
  /// Applies some deferred filters of the next tenant that has any. Nothing
  /// after the last tenant, and while another node does this.
  std::optional<deferred_turn> release_deferred();

  /// Deletes the endpoints that were waiting for their last delivery.
  void delete_drained();

private:
  std::unique_ptr<session> link_;
  std::string last_served_;
};

} // namespace postrider::store
