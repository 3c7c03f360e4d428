#include "store/maintenance/day_index.hpp"

#include "store/maintenance/task_progress.hpp"
#include "store/pg/session.hpp"

#include <algorithm>

namespace postrider::store {

namespace {

// One of them does a step. Ten blocks are 40,960 deliveries.
constexpr const char* index_step_sql = R"(
select case when postrider.index_attempts(10) then true
            when postrider.index_events() then true
            else postrider.trim_traits(2000) end)";

constexpr const char* index_is_behind_sql = R"(
select from postrider.attempt_index where upper(days) < postrider.utc_day() - 1)";

constexpr std::chrono::milliseconds between_index_steps{20};
constexpr std::chrono::milliseconds longest_index_retry{60'000};

} // namespace

std::chrono::milliseconds index_days(session& link,
                                     std::chrono::milliseconds every) {
  if (link.execute(index_step_sql)[0][0].as<bool>())
    return between_index_steps;
  // Another node is at it, or a transaction is still writing to the next day.
  if (!link.execute(index_is_behind_sql).empty())
    return std::min(every, longest_index_retry);
  finish_task(link, index_days_task, every);
  return every;
}

} // namespace postrider::store
