#include "store/catalog/events/event_days.hpp"

#include "store/catalog/endpoints/type_pattern.hpp"
#include "store/queue/attempt_days.hpp"

#include <algorithm>

namespace postrider::store {

namespace {

// $1 is the tenant and $2 the pattern of types.
const std::string event_days_sql = R"((
select range_agg(days) from (
  select daterange(postrider.utc_day() - 1, null)
  union all
  select daterange(day, day + 1) from postrider.event_days()
  where not is_indexed
  union all
  select unnest(days) from postrider.day_trait
  where scope = postrider.tenant_scope(nullif($1, ''))
    and trait >= 'type ' and trait < 'type!' and )"
                                   + fits_type("substr(trait, 6)", "$2::text")
                                   + ") as found(days))";

} // namespace

day_set days_with(transaction& work, const event_filter& filter) {
  return attempt_days::select(
             work, event_days_sql,
             {filter.tenant.value_or(""), filter.type.value_or("*")})
         & day_set::between(filter.since, filter.until);
}

std::optional<time_ms> start_of_type(transaction& work,
                                     const std::string& pattern) {
  event_filter filter;
  filter.type = pattern;
  return days_with(work, filter).end_of_oldest(0);
}

time_windows event_windows(transaction& work, const event_filter& filter,
                           const std::optional<uuid>& before) {
  auto until = filter.until;
  if (before) {
    // Other events can have the same time as that one.
    const auto after =
        postrider::time_of(*before) + std::chrono::milliseconds{1};
    until = std::min(until.value_or(after), after);
  }
  return {[&work, filter] { return days_with(work, filter); }, filter.since,
          until};
}

} // namespace postrider::store
