#pragma once

#include "store/sources/write_back/row_follower.hpp"

#include <chrono>

namespace postrider::store {

/// Decides which followed rows to update. Recent attempts lead to most of them,
/// and a slow sweep of the ledger finds those that were missed.
class outcome_watch {
public:
  using clock = std::chrono::steady_clock;

  outcome_watch(row_ledger& ledger, row_follower& follower);

  /// Does what is due, for about a second at most.
  void step();
  /// Goes on with the sweep until it has reached the ledger's end.
  void finish_sweep(clock::time_point until);

private:
  void follow_attempts(clock::time_point until);
  bool sweep_chunk();

  row_ledger& ledger_;
  row_follower& follower_;
  std::int64_t attempts_seen_until_;
  clock::time_point next_look_at_;
  uuid swept_until_;
  clock::time_point next_sweep_at_;
  bool is_first_sweep_ = true;
};

} // namespace postrider::store
