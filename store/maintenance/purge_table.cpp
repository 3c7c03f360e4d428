#include "store/maintenance/purge_table.hpp"

#include "store/catalog/kept_answer.hpp"
#include "store/maintenance/endpoint_remains.hpp"

#include <algorithm>
#include <stdexcept>

namespace postrider::store {

namespace {

using purge_age = std::optional<std::chrono::milliseconds>;

template <int Hours>
purge_age after_hours(const retention_rules&) {
  return std::chrono::hours{Hours};
}

template <int Days>
purge_age after_days(const retention_rules&) {
  return std::chrono::days{Days};
}

template <auto Setting>
purge_age after_setting(const retention_rules& rules) {
  return (rules.*Setting).count() > 0 ? purge_age{rules.*Setting}
                                      : std::nullopt;
}

purge_age after_answer_lifetime(const retention_rules&) {
  return kept_answer::lifetime;
}

/// For what events and attempts refer to. Statistics and operations, which are
/// kept for up to 30 days, refer to it too.
purge_age after_history(const retention_rules& rules) {
  const auto history = longer(rules.events, attempts_kept(rules));
  if (history.count() == 0)
    return std::nullopt;
  return longer(history, std::chrono::days{30}) + std::chrono::days{1};
}

#define POSTRIDER_OLDEST_DAY(parents)                                          \
  "((select min(to_date(right(c.relname, 8), 'YYYYMMDD')) "                    \
  "from pg_inherits i join pg_class c on c.oid = i.inhrelid "                  \
  "where i.inhparent = any('{" parents "}'::regclass[]) "                      \
  "and c.relname ~ '_[0-9]{8}$')::timestamp at time zone 'UTC')"

constexpr const char* from_oldest_event =
    POSTRIDER_OLDEST_DAY("postrider.event");
// An attempt is recorded a little after it has read its endpoint.
constexpr const char* from_oldest_attempt =
    POSTRIDER_OLDEST_DAY("postrider.attempt") " - interval '24 h'";
// While it has attempts, a dead letter must be known to have been replayed. It
// may have ended some weeks after its event.
constexpr const char* from_oldest_dead_letter = POSTRIDER_OLDEST_DAY(
    "postrider.event,postrider.attempt") " - interval '720 h'";

#undef POSTRIDER_OLDEST_DAY

constexpr purge all_purges[]{
    {.table = "event_key",
     .column = "created_at",
     .age = after_setting<&retention_rules::keys>,
     .citus_key = "tenant, key"},
    {.table = "kept_answer",
     .column = "began_at",
     .age = after_answer_lifetime,
     .rows_at_once = 1'000},
    {.table = "portal_link", .column = "expires_at", .age = after_hours<0>},
    {.table = "audit_log",
     .column = "at",
     .age = after_setting<&retention_rules::audit_log>},
    {.table = "tally", .column = "at", .age = after_days<8>},
    {.table = "fine_tally", .column = "at", .age = after_hours<3>},
    {.table = "backlog_age", .column = "at", .age = after_days<8>},
    {.table = "failing_endpoint", .column = "failed_at", .age = after_hours<2>},
    {.table = "health_change", .column = "at", .age = after_days<30>},
    {.table = "daily_bytes", .column = "day", .age = after_days<8>},
    {.table = "monthly_events", .column = "month", .age = after_days<62>},
    {.table = "operation", .column = "ended_at", .age = after_days<30>},
    {.table = "replayed",
     .column = "event",
     .age = after_days<30>,
     .needed_from = from_oldest_dead_letter,
     .by_event_id = true,
     .citus_key = "event, endpoint, delivery"},
    {.table = "tenant_reuse",
     .column = "coalesce(first_event, postrider.uuid_at(cached_until))",
     .age = after_days<2>,
     .needed_from = from_oldest_event,
     .by_event_id = true,
     .condition = "(cached_until > now()) is not true",
     .citus_key = "tenant"},
    {.table = "endpoint_url",
     .column = "replaced_at",
     .age = after_history,
     .needed_from = from_oldest_attempt},
    {.table = "endpoint",
     .column = "deleted_at",
     .age = after_history,
     .needed_from = from_oldest_attempt,
     .rows_at_once = 200,
     .remove = purge_deleted_endpoints},
    {.table = "stream_counter",
     .column = "retired_at",
     .age = after_history,
     .remove = purge_retired_streams},
};

} // namespace

std::span<const purge> purges() {
  return all_purges;
}

const purge& purge_of(std::string_view table) {
  const auto* found = std::ranges::find_if(
      all_purges, [&](const purge& one) { return one.table == table; });
  if (found == std::end(all_purges))
    throw std::out_of_range{"no purge for " + std::string{table}};
  return *found;
}

} // namespace postrider::store
