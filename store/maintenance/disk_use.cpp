#include "store/maintenance/disk_use.hpp"

#include "store/maintenance/day_table.hpp"

#include <algorithm>
#include <functional>

namespace postrider::store {

namespace {

std::int64_t bytes_in(const stored_days& days) {
  std::int64_t out = 0;
  for (const auto& [which, one] : days)
    out += one.size.bytes;
  return out;
}

/// For a kind whose size does not depend on the age of the database.
disk_share steady_share(std::string_view kind, std::int64_t bytes) {
  return {kind, bytes, {0, static_cast<double>(bytes)}};
}

void add_expired(std::vector<expired_days>& to, std::string_view kind,
                 const stored_days& days, std::optional<day> first,
                 bool ddl_held) {
  for (const auto& [which, one] : days) {
    if (!first || which >= *first)
      return;
    const auto reason = ddl_held ? keep_reason::ddl_held : one.reason;
    auto group = std::ranges::find_if(to, [&](const expired_days& other) {
      return other.kind == kind && other.reason == reason;
    });
    if (group == to.end())
      group = to.insert(to.end(), {kind, reason, ddl_held ? "" : one.detail,
                                   day_table::date_of(which)});
    ++group->days;
    group->reduced_days += one.reduced ? 1 : 0;
    group->bytes += one.size.bytes;
  }
}

/// As the alert PostriderMaintenanceBehind.
bool is_task_behind(const task_lag& one, bool ddl_held) {
  const bool needs_ddl = one.task == make_days_task
                         || one.task == drop_days_task
                         || one.task == compact_days_task;
  return one.lag > std::chrono::hours{3} && !(ddl_held && needs_ddl);
}

bool is_much_expired(const disk_use& use) {
  std::int64_t kept = 0;
  for (const auto& group : use.expired)
    kept += group.reason == keep_reason::due ? 0 : group.bytes;
  return kept > std::int64_t{1} << 30 && 4 * kept > use.total.bytes;
}

} // namespace

std::string cause_of(const expired_days& kept) {
  switch (kept.reason) {
  case keep_reason::pending:
    return "pending deliveries";
  case keep_reason::scheduled:
    return "scheduled deliveries";
  case keep_reason::dead_letters:
    return "dead letters that can be retried";
  case keep_reason::cancelled:
    return "cancellations (" + kept.detail + ") that can be retried";
  case keep_reason::blocked:
    return "the locks or the snapshot of " + kept.detail;
  case keep_reason::ddl_held:
    return "retention.hold_ddl";
  case keep_reason::due:
    break;
  }
  return "the next run of retention";
}

std::string_view remedy_of(keep_reason reason) {
  switch (reason) {
  case keep_reason::pending:
    return "resume or fix their endpoints, or cancel them";
  case keep_reason::scheduled:
    return "wait until they are due, or cancel them";
  case keep_reason::dead_letters:
    return "retry or purge them, or lower retention.dead_letters";
  case keep_reason::cancelled:
    return "retry or purge them by their reason, or lower "
           "retention.dead_letters";
  case keep_reason::blocked:
    return "end that transaction, or let it finish";
  case keep_reason::ddl_held:
    return "turn the setting off";
  case keep_reason::due:
    break;
  }
  return "none, unless the task drop_days is behind";
}

disk_use assess_disk(const disk_facts& facts, const retention_rules& rules) {
  const auto& [events, attempts, keys, queue, other] = disk_kind_names;
  disk_use out;
  out.measured_at = facts.now;
  out.basis = basis_of(facts);
  out.kinds = {
      {events, bytes_in(facts.events), forecast_events(facts, rules.events)},
      {attempts, bytes_in(facts.attempts),
       forecast_attempts(facts, attempts_kept(rules))},
      {keys, facts.keys.bytes, forecast_keys(facts, rules.keys)},
      steady_share(queue, facts.queue_bytes),
      steady_share(other, facts.other_bytes)};
  auto& sum = out.total.forecast;
  for (const auto& one : out.kinds) {
    out.total.bytes += one.bytes;
    sum.daily_bytes += one.forecast.daily_bytes;
    sum.level_bytes += one.forecast.level_bytes;
  }
  // One kind that never levels off decides, even if another is unknown.
  for (const auto& one : out.kinds)
    if (!one.forecast.levels_off())
      sum.level_bytes = one.forecast.level_bytes;
  add_expired(out.expired, events, facts.events,
              first_kept(facts.now, rules.events), rules.hold_ddl);
  add_expired(out.expired, attempts, facts.attempts,
              first_kept(facts.now, attempts_kept(rules)), rules.hold_ddl);
  std::ranges::stable_sort(out.expired, std::greater{}, &expired_days::bytes);
  out.much_expired = is_much_expired(out);
  out.holders = facts.holders;
  for (const auto& one : facts.tasks)
    out.tasks.push_back({one, is_task_behind(one, rules.hold_ddl)});
  return out;
}

} // namespace postrider::store
