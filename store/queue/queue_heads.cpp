#include "store/queue/queue_heads.hpp"

#include "store/queue/backlog_statements.hpp"

#include <algorithm>
#include <utility>

namespace postrider::store {

namespace {

constexpr std::uint64_t searches_per_restart = 10;
// Retries may stand before the first queued row; a partition with many of them
// gets there within a few calls.
constexpr int rows_per_step[] = {4, 64, 1'024};
// Fewer ids leave too few dead rows to need a floor.
constexpr std::int64_t ids_before_floor = 10'000;
constexpr std::int64_t shortest_span = 10'000;
constexpr std::int64_t all_ids = std::int64_t{1} << 48;
constexpr int most_failures = 16;

constexpr pg::statement last_drawn{"last_drawn", R"(
select coalesce(pg_sequence_last_value('postrider.delivery_id'), 0), now())"};

} // namespace

std::vector<queue_heads::head> queue_heads::find(pg::connection& link,
                                                 bool old_snapshot) {
  // After a start, a snapshot whose age the server hides looks new at first.
  const bool loaded = floor_.load(link, cursors_);
  calm_ = old_snapshot || loaded ? 0 : calm_ + 1;
  if (calm_ > 0)
    floor_.remove(link);
  if (calm_ > 0 && calm_ % searches_per_restart == 0)
    cursors_ = {};
  const auto drawn = link.run(last_drawn, {});
  const auto allocated = drawn.int8(0, 0);
  floor_.advance(link, allocated, drawn.micros(0, 1), cursors_);
  const auto unread = allocated - std::ranges::min(cursors_);
  const auto failures = failures_;
  const auto span = failures == 0
                        ? all_ids
                        : std::max(unread >> (2 * failures), shortest_span);
  failures_ = std::min(failures + 1, most_failures); // in case it throws
  auto out = search(link, allocated, span);
  failures_ = std::max(failures - 1, 0);
  if (old_snapshot && allocated >= ids_before_floor && !link.distributed())
    floor_.store(link, cursors_);
  return out;
}

std::vector<queue_heads::head> queue_heads::search(pg::connection& link,
                                                   std::int64_t allocated,
                                                   std::int64_t span) {
  std::vector<head> out;
  std::vector<std::size_t> wanted;
  for (std::size_t partition = 0; partition < cursors_.size(); ++partition)
    if (cursors_[partition] == 0 || cursors_[partition] != allocated)
      wanted.push_back(partition);
  for (const int step : rows_per_step) {
    if (wanted.empty())
      break;
    pg::array partitions{pg::type::int2};
    pg::array after{pg::type::int8};
    for (const auto partition : wanted) {
      partitions.int2(static_cast<std::int16_t>(partition));
      after.int8(cursors_[partition]);
    }
    const auto rows =
        link.run(statements::backlog_heads,
                 pg::params{}.add(partitions).add(after).int4(step).int8(span));
    for (const auto partition : std::exchange(wanted, {}))
      cursors_[partition] = std::min(cursors_[partition] + span, allocated);
    for (int row = 0; row < rows.size(); ++row) {
      const auto partition = static_cast<std::size_t>(rows.int2(row, 0));
      if (!rows.null(row, 1)) {
        cursors_.at(partition) = rows.int8(row, 1) - 1;
        out.push_back({rows.int8(row, 1), rows.int8(row, 5), rows.id(row, 2)});
      } else if (rows.boolean(row, 4)) {
        cursors_.at(partition) = rows.int8(row, 3);
        wanted.push_back(partition);
      }
    }
  }
  return out;
}

} // namespace postrider::store
