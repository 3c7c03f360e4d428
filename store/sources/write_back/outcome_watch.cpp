#include "store/sources/write_back/outcome_watch.hpp"

#include <algorithm>

namespace postrider::store {

namespace {

using namespace std::chrono_literals;

constexpr std::size_t rows_per_update = 1000;

} // namespace

outcome_watch::outcome_watch(row_ledger& ledger, row_follower& follower)
    : ledger_{ledger},
      follower_{follower},
      attempts_seen_until_{ledger.attempts_visible_until()} {}

void outcome_watch::step() {
  if (clock::now() >= next_look_at_) {
    follow_attempts(clock::now() + 1s);
    next_look_at_ = clock::now() + 150ms;
  }
  ledger_.store_due();
  const auto until = clock::now() + 200ms;
  while (clock::now() >= next_sweep_at_ && clock::now() < until)
    sweep_chunk();
}

void outcome_watch::finish_sweep(clock::time_point until) {
  while (sweep_chunk() && clock::now() < until) {
  }
}

void outcome_watch::follow_attempts(clock::time_point until) {
  const auto visible = ledger_.attempts_visible_until();
  // The sweep covers a long pause or a jump of the clock.
  attempts_seen_until_ =
      std::clamp(attempts_seen_until_, visible - 600'000, visible);
  while (attempts_seen_until_ < visible && clock::now() < until) {
    const auto to = std::min(visible, attempts_seen_until_ + 1000);
    const auto rows = ledger_.attempted(attempts_seen_until_, to);
    for (std::size_t i = 0; i < rows.size(); i += rows_per_update)
      follower_.update(std::span{rows}.subspan(
          i, std::min(rows_per_update, rows.size() - i)));
    attempts_seen_until_ = to;
  }
}

/// False at the end of the ledger.
bool outcome_watch::sweep_chunk() {
  const auto began = clock::now();
  const auto rows = ledger_.after(swept_until_, rows_per_update);
  const bool is_behind = follower_.sweep(rows) > rows_per_update / 10;
  const bool has_more = rows.size() == rows_per_update;
  swept_until_ = has_more ? rows.back().event : uuid{};
  is_first_sweep_ = is_first_sweep_ && has_more;
  const auto now = clock::now();
  // The first sweep is faster, since it covers the time without an owner.
  const int factor = is_behind ? 0 : is_first_sweep_ ? 4 : 50;
  next_sweep_at_ =
      now
      + (has_more ? std::min<clock::duration>(factor * (now - began), 2s) : 2s);
  return has_more;
}

} // namespace postrider::store
