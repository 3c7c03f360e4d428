#include "store/maintenance/day_index.hpp"

#include "store/maintenance/task_progress.hpp"
#include "store/pg/session.hpp"

#include <algorithm>

namespace postrider::store {

namespace {

// Two million deliveries, for up to a thousand index probes.
constexpr const char* index_blocks_sql = "select postrider.index_attempts(500)";

constexpr const char* index_is_behind_sql = R"(
select from postrider.attempt_index where upper(days) < postrider.utc_day() - 1)";

constexpr std::chrono::milliseconds between_index_steps{20};
constexpr std::chrono::milliseconds longest_index_retry{60'000};

} // namespace

std::chrono::milliseconds index_days(session& link,
                                     std::chrono::milliseconds every) {
  if (link.execute(index_blocks_sql)[0][0].as<bool>())
    return between_index_steps;
  // Another node is at it, or a transaction is still writing to the next day.
  if (!link.execute(index_is_behind_sql).empty())
    return std::min(every, longest_index_retry);
  finish_task(link, index_days_task, every);
  return every;
}

} // namespace postrider::store
