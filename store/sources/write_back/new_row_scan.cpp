#include "store/sources/write_back/new_row_scan.hpp"

#include <fmt/format.h>

#include <utility>

namespace postrider::store {

namespace {

constexpr std::chrono::seconds late_commit_window{10};
/// Stands in for that window until it has passed once.
constexpr std::int64_t late_commit_rows = 10'000;
/// The reader's memory limit has room for so many ids of any valid length.
constexpr std::size_t surely_queued_rows = 30'000;

const table_column* first_order_column(const outbox_table& table) {
  for (const auto& column : table.layout().columns)
    if ((column.holds == table_column::category::number
         || column.holds == table_column::category::time)
        && (table.order() + ",")
               .starts_with(table.layout().table + "." + column.quoted + ","))
      return &column;
  return nullptr;
}

} // namespace

new_row_scan::new_row_scan(outbox_table& table, const waiting_rows& waiting,
                           bool strict)
    : table_{table},
      waiting_{waiting},
      key_{strict ? nullptr : first_order_column(table)} {}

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
  table_.database().select(
      fmt::format("select {}, {} from {} where {} and {} order by {} limit {}",
                  table_.id().value, key_ ? key_->quoted : "null",
                  table_.layout().table, table_.pending(),
                  is_full ? "true" : after_floor(), table_.order(),
                  count + waiting_.size()),
      outbox_scan_timeout, [&](sql_row values) {
        if (values[1])
          highest = *values[1];
        auto row = row_with_id(table_.id(), values[0].value_or(""));
        if (!waiting_.contains(row.id)) {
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

std::string new_row_scan::after_floor() {
  return key_->quoted + " > " + table_.database().literal_for(*key_, floor_);
}

} // namespace postrider::store
