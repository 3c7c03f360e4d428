#include "store/sources/outbox/new_row_scan.hpp"

#include <algorithm>
#include <utility>

namespace postrider::store {

namespace {

constexpr std::chrono::seconds late_commit_window{10};
/// Stands in for that window until it has passed once.
constexpr std::int64_t late_commit_rows = 10'000;
/// The reader's memory limit has room for so many ids of any valid length.
constexpr std::size_t surely_queued_rows = 30'000;

} // namespace

new_row_scan::new_row_scan(outbox_table& table,
                           std::vector<const waiting_rows*> waiting,
                           bool strict)
    : table_{table}, waiting_{std::move(waiting)}, strict_{strict} {
  std::erase(waiting_, nullptr);
}

void new_row_scan::run(std::size_t count,
                       const std::function<void(outbox_row)>& on_row) {
  const auto began = clock::now();
  if (began < next_scan_at_)
    return;
  const bool is_full = floor_.empty() || began >= next_full_scan_at_;
  std::size_t found = 0;
  std::int64_t passed = 0;
  std::string highest = is_full ? "" : floor_;
  std::string milestone;
  std::string previous_milestone;
  auto limit = count;
  for (const auto* rows : waiting_)
    limit += rows->size();
  table_.scan(limit, is_full ? "" : floor_,
              [&](outbox_row row, std::string_view key) {
                if (!strict_ && !key.empty())
                  highest = key;
                if (std::ranges::none_of(waiting_, [&](const auto* rows) {
                      return rows->contains(row.id);
                    })) {
                  if (found++ < count)
                    on_row(std::move(row));
                } else if (++passed % late_commit_rows == 0) {
                  previous_milestone = std::exchange(milestone, highest);
                }
              });
  // Rows may be left over, which the next scan has to find first.
  if (found >= std::min(count, surely_queued_rows))
    return;
  advance_floor(std::move(highest), began);
  if (floor_.empty())
    floor_ = std::move(previous_milestone);
  const auto now = clock::now();
  // A scan can also be slow for reasons other than the waiting rows.
  const auto cost = std::min<clock::duration>(
      now - began, passed * std::chrono::microseconds{5});
  if (is_full)
    next_full_scan_at_ = now + 50 * cost;
  if (!is_full || floor_.empty())
    next_scan_at_ = now + 9 * cost;
}

void new_row_scan::advance_floor(std::string highest, clock::time_point began) {
  if (!next_floor_.empty() && began < next_floor_at_)
    return;
  floor_ = std::exchange(next_floor_, std::move(highest));
  next_floor_at_ = clock::now() + late_commit_window;
}

} // namespace postrider::store
