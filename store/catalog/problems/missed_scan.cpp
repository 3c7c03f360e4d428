#include "store/catalog/problems/missed_scan.hpp"

#include "core/condition/missed_rules.hpp"
#include "store/catalog/catalog_impl.hpp"
#include "store/catalog/deliveries/missed_query.hpp"

#include <fmt/core.h>

#include <optional>
#include <vector>

namespace postrider::store {

namespace {

using std::chrono::milliseconds;

constexpr int most_ends_read = 20'000;
constexpr int most_counted_in_turn = 200;

constexpr const char* missed_lock = "pg_try_advisory_xact_lock(7305452118)";

const std::string missed_turn_sql =
    "select " + std::string{missed_lock} + R"( as is_free,
       postrider.epoch_ms(now()) as now, postrider.epoch_ms(rested_at) as rested,
       postrider.epoch_ms(ended_upto) as ended_upto,
       exists (select from postrider.missed)
         or exists (select from postrider.missed_change) as has_rows,
       set_config('synchronous_commit', 'off', true)
from postrider.missed_scan)";

// When each endpoint's dead letters and drops ended. The row without an
// endpoint says how far the scan has read.
constexpr const char* missed_ends_sql = R"(
with found as materialized (
  select {attempt}, a.endpoint from postrider.attempt a
  where a.outcome <> 'succeeded' and a.at >= to_timestamp({from} / 1e3)
    and a.at < to_timestamp({until} / 1e3) /*days: a.at */
  order by a.at {direction} fetch first {rows} rows with ties)
select endpoint, postrider.epoch_ms(min(at)) - 1 as first,
       postrider.epoch_ms(max(at)) + 1 as last
from found where kind is not null group by endpoint
union all
select null, count(*), postrider.epoch_ms(max(at)) from found)";

// `due_at` is also the priority: two days ago for what a user has changed or
// nobody has counted, and one day ago for other changes. A count that stopped
// at its limit is not affected by later ends.
constexpr const char* mark_missed_sql = R"(
with requested as (
  delete from postrider.missed_change returning *
), news as (
  select endpoint, min(first) as first, max(last) as last, max(days) as days
  from (select endpoint, timestamptz 'epoch' + first * interval '1 ms' as first,
               timestamptz 'epoch' + last * interval '1 ms' as last, 0 as days
        from unnest($1::int8[], $2::int8[], $3::int8[]) as n(endpoint, first, last)
        union all
        select endpoint, null, null, 1 from unnest($4::int8[]) as endpoint
        union all
        select endpoint, ended_from, ended_until, 2 from requested) given
  group by endpoint
), created as (
  insert into postrider.missed (endpoint, tenant, ended_from, ended_until, due_at)
  select n.endpoint, e.tenant, n.first, n.last, now() - interval '2 days'
  from news n, lateral (select tenant from postrider.endpoint
                        where id = n.endpoint and deleted_at is null offset 0) e
  where not exists (select from postrider.missed m
                    where m.endpoint = n.endpoint offset 0)
    and (n.first is not null
         or exists (select from postrider.problem p
                    where p.endpoint = n.endpoint and p.waiting > 0 offset 0))
  order by 1 on conflict do nothing)
update postrider.missed m
set ended_from = least(m.ended_from, n.first),
    ended_until = greatest(m.ended_until, n.last),
    due_at = case when n.days < 2 and m.more and m.count > m.retries
                       and (n.first < m.ended_from) is not true then m.due_at
                  else least(m.due_at,
                             now() - greatest(n.days, 1) * interval '1 day') end
from news n
where m.endpoint = any(array[n.endpoint])
  and (n.days > 0 or (n.first >= m.ended_from and n.last <= m.ended_until)
                     is not true))";

constexpr const char* due_missed_sql = R"(
select endpoint, due_at > now() - interval '1 day' as is_routine
from (select endpoint, tenant, due_at from postrider.missed
      where due_at <= now()
        and (rested_at <= now() or rested_at > now() + interval '1 min')
      order by due_at limit 5000) due
order by 2, row_number() over (partition by tenant order by due_at), due_at
limit $1::int4)";

const std::string missed_row_sql =
    "select " + std::string{missed_lock} + R"( as is_free, m.count,
       postrider.epoch_ms(m.dismissed_before) as dismissed_before,
       postrider.epoch_ms(now()) as now,
       postrider.epoch_ms(m.changed_at) as changed_at,
       (select e.deleted_at is null from postrider.endpoint e
        where e.id = m.endpoint) is true as is_live,
       m.dismissed_before is not null or m.recover_at is not null as is_needed,
       exists (select from postrider.problem p
               where p.endpoint = m.endpoint and p.waiting > 0) as is_watched,
       set_config('synchronous_commit', 'off', true)
from postrider.missed m where m.endpoint = $1::int8)";

// A dismissal or a request for a recovery may have come during the count.
constexpr const char* store_missed_sql = R"(
update postrider.missed
set changed_at = case when count = $3::int8 then changed_at else now() end,
    count = $3::int8, retries = $4::int8, more = $5::bool,
    since = timestamptz 'epoch' + $6::int8 * interval '1 ms',
    kept_until = timestamptz 'epoch' + $7::int8 * interval '1 ms',
    ended_from = timestamptz 'epoch' + $8::int8 * interval '1 ms',
    counted_at = now(), due_at = now() + $9::int8 * interval '1 ms',
    rested_at = now() + $10::int8 * interval '1 ms'
where endpoint = $1::int8
  and postrider.epoch_ms(dismissed_before) is not distinct from $2::int8)";

constexpr const char* delete_missed_sql = R"(
delete from postrider.missed
where endpoint = $1::int8
  and ($2::bool or dismissed_before is null and recover_at is null))";

struct new_ends {
  std::vector<std::int64_t> endpoints;
  std::vector<std::int64_t> first;
  std::vector<std::int64_t> last;

  /// Adds those of a period, and returns where a scan from its start continues.
  time_ms read(transaction& work, time_ms from, time_ms until,
               const char* direction) {
    const auto sql = fmt::format(
        fmt::runtime(missed_ends_sql),
        fmt::arg("attempt", missed_attempt_columns),
        fmt::arg("from", from.time_since_epoch().count()),
        fmt::arg("until", until.time_since_epoch().count()),
        fmt::arg("direction", direction), fmt::arg("rows", most_ends_read));
    auto next = until;
    for (const auto& row :
         work.exec(day_set::between(from, until).narrow(sql))) {
      if (!row["endpoint"].is_null()) {
        endpoints.push_back(row["endpoint"].as<std::int64_t>());
        first.push_back(row["first"].as<std::int64_t>());
        last.push_back(row["last"].as<std::int64_t>());
      } else if (row["first"].as<int>() >= most_ends_read) {
        next = std::max(time_of(row["last"]) - milliseconds{1},
                        from + milliseconds{1});
      }
    }
    return next;
  }
};

struct missed_turn {
  missed_rules::budget budget;
  pqxx::result due;
};

std::optional<missed_turn>
find_stale_counts(transaction& work, std::span<const std::int64_t> changed) {
  const auto state = work.exec1(missed_turn_sql);
  if (!state["is_free"].as<bool>())
    return std::nullopt;
  walk_only(work);
  const auto now = time_of(state["now"]);
  new_ends ends;
  ends.read(work, now - latest_ends_span, now + std::chrono::seconds{1},
            "desc");
  const auto settled = now - ends_settle_after;
  const auto upto = time_of(state["ended_upto"]);
  // A position in the future means that the clock was set back.
  if (upto + settled_ends_period < settled || upto > now) {
    const auto next = ends.read(work, std::min(upto, settled), settled, "asc");
    work.exec_params0("update postrider.missed_scan set ended_upto = "
                      "timestamptz 'epoch' + $1::int8 * interval '1 ms'",
                      number_of(next));
  }
  if (ends.endpoints.empty() && changed.empty()
      && !state["has_rows"].as<bool>())
    return std::nullopt;
  work.exec_params0(mark_missed_sql, number_array(ends.endpoints),
                    number_array(ends.first), number_array(ends.last),
                    number_array(changed));
  return missed_turn{{time_of(state["rested"]), now},
                     work.exec_params(due_missed_sql, most_counted_in_turn)};
}

/// Writes only at its end, so that it does not hold up `commit_order`.
void count_again(transaction& work, std::int64_t endpoint,
                 milliseconds retryable_for) {
  using namespace std::chrono;
  const auto begun = steady_clock::now();
  const auto rows = work.exec_params(missed_row_sql, endpoint);
  if (rows.empty() || !rows[0]["is_free"].as<bool>())
    return;
  const auto row = rows[0];
  const bool is_live = row["is_live"].as<bool>();
  const auto found = is_live ? missed_query{work, endpoint}.count_known(work)
                             : missed_query::tally{};
  const auto& count = found.count;
  const bool is_watched = row["is_watched"].as<bool>();
  if (!is_live
      || (count.total == 0 && !count.more && !is_watched
          && !row["is_needed"].as<bool>())) {
    work.exec_params0(delete_missed_sql, endpoint, !is_live);
    return;
  }
  const auto now = time_of(row["now"]);
  // Only a problem that counts them reports that retries have ended.
  const bool is_stable = count.total == row["count"].as<std::int64_t>()
                         && (is_watched || count.by_kind.back() == 0);
  // With nothing found yet, the next count goes on where this one stopped.
  const auto wait =
      count.more && count.total == 0
          ? -days{1}
          : missed_rules::recheck_after(
              is_stable ? now - time_of(row["changed_at"]) : milliseconds{0});
  const auto kept = found.since.and_then([&](time_ms since) {
    return missed_rules::kept_until(since, retryable_for, now);
  });
  const auto cost = ceil<milliseconds>(steady_clock::now() - begun);
  work.exec_params0(store_missed_sql, endpoint,
                    number_of(optional_time_of(row["dismissed_before"])),
                    count.total, count.by_kind.back(), count.more,
                    number_of(found.oldest_event), number_of(kept),
                    number_of(found.unresolved_from), wait.count(),
                    missed_rules::rest_after(cost).count());
}

} // namespace

void update_missed_counts(session& link, std::span<const std::int64_t> changed,
                          milliseconds retryable_for) {
  using std::chrono::steady_clock;
  auto turn = link.run(
      [&](transaction& work) { return find_stale_counts(work, changed); });
  if (!turn)
    return;
  for (const auto& row : turn->due) {
    if (!turn->budget.allows(row["is_routine"].as<bool>()))
      break;
    const auto begun = steady_clock::now();
    link.run([&](transaction& work) {
      count_again(work, row["endpoint"].as<std::int64_t>(), retryable_for);
    });
    turn->budget.spend(
        std::chrono::ceil<milliseconds>(steady_clock::now() - begun));
  }
  if (!turn->due.empty())
    link.run([&](transaction& work) {
      work.exec_params(
          "update postrider.missed_scan set rested_at = "
          "timestamptz 'epoch' + $1::int8 * interval '1 ms' "
          "returning set_config('synchronous_commit', 'off', true)",
          number_of(turn->budget.full_at()));
    });
}

} // namespace postrider::store
