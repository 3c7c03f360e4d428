#include "store/catalog/problems/problem_scan.hpp"

#include "core/condition/diagnosis.hpp"
#include "store/catalog/catalog_impl.hpp"
#include "store/catalog/problems/examine.hpp"
#include "store/catalog/problems/missed_scan.hpp"
#include "store/queue/day_set.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <array>
#include <iterator>
#include <set>

namespace postrider::store {

namespace {

using std::chrono::milliseconds;
using scan_clock = std::chrono::steady_clock;

constexpr milliseconds scan_budget{200};
constexpr milliseconds urgent_scan_budget{800};
constexpr milliseconds shortest_scan_pause{2'000};
constexpr milliseconds longest_scan_pause{10'000};
constexpr int scan_rest = 40;
constexpr std::size_t examined_at_once = 20;
constexpr int most_backlogs_scanned = 10'000;
constexpr int most_queued_for_scan = 3'000;

// An advisory lock needs no transaction id, which would hold up `commit_order`.
// A time far ahead means that the clock was set back.
constexpr const char* begin_scan_sql = R"(
select case when next_at between now() + interval '10 ms' and now() + interval '15 s'
            then postrider.ms_until(next_at)
            when pg_try_advisory_xact_lock(7305452116) then 0 else 2000 end as wait_ms,
       after_endpoint,
       postrider.epoch_ms(greatest(least(completed_at, now()) - interval '5 s',
                                   now() - interval '1 min')) as since
from postrider.problem_scan)";

// Endpoints with an old delivery but no problem yet. Some stay ok, so the order
// is random. The row without an endpoint says where the next scan continues.
constexpr const char* late_suspects_sql = R"(
with heads as materialized (
  select * from postrider.oldest_deliveries($1::int8, $2::int4))
(select endpoint, null::int8 as after
 from heads h
 where event < postrider.uuid_at(now() - $3::int8 * interval '1 s')
   and not exists (select from postrider.problem p where p.endpoint = h.endpoint)
   and (select deleted_at is null
               and (ordering = 'strict' or h.event < postrider.uuid_at(
                      now() - $4::int8 * interval '1 s'))
        from postrider.endpoint where id = h.endpoint)
 order by random() limit $5::int4)
union all
select null, case when count(*) = $2::int4 then max(endpoint) else 0 end from heads)";

// Endpoints with a dead letter since $1, or a stored state, but no problem yet.
constexpr const char* failure_suspects_sql = R"(
select endpoint
from ((select endpoint from postrider.dead_lettered_endpoints(
         to_timestamp($1::int8 / 1e3))
       union all
       select endpoint from postrider.endpoint_health where state <> 'healthy'
       union all
       select endpoint from postrider.endpoint_health where paused)
      except select endpoint from postrider.problem) s
where (select deleted_at is null from postrider.endpoint where id = s.endpoint)
order by random() limit $2::int4)";

constexpr const char* changed_health_sql = R"(
select distinct c.endpoint
from postrider.health_change c
where c.at > timestamptz 'epoch' + $1::int8 * interval '1 ms'
  and (select p.checked_at < c.at + interval '1 s' from postrider.problem p
       where p.endpoint = c.endpoint)
limit $2::int4)";

// Those selected by $1 keep their state until their health changes, so only
// their counts age.
constexpr const char* oldest_checked_sql = R"(
select endpoint from postrider.problem
where endpoint > 0
  and (state in ('paused', 'disabled') or cause = 'circuit_open') = $1::bool
order by checked_at limit $2::int4)";

constexpr const char* end_scan_sql = R"(
update postrider.problem_scan
set scanned_at = now(), after_endpoint = $1::int8,
    completed_at = case when $2::bool then now() else completed_at end,
    next_at = now() + $3::int8 * interval '1 ms'
returning set_config('synchronous_commit', 'off', true))";

// Returns a row if the scan and the count of missed events have nothing to do,
// unless an attempt has failed. While there is a floor, the queue's index has
// too many dead entries to search.
const std::string calm_scan_sql =
    fmt::format(R"(
/*plain*/
select postrider.epoch_ms(now()) as now,
       postrider.epoch_ms(least(s.completed_at - interval '5 s',
                                now() - interval '{} s')) as since,
       postrider.ms_until(s.next_at) as wait_ms
from postrider.problem_scan s, postrider.missed_scan m
where s.completed_at > now() - interval '15 s'
  and s.next_at < now() + interval '15 s'
  and m.ended_upto between now() - interval '{} s' and now()
  and case when postrider.has_floor() then false
           else not exists (select from postrider.delivery) end
  and not exists (select from postrider.problem)
  and not exists (select from postrider.missed)
  and not exists (select from postrider.missed_change)
  and not exists (select from postrider.source)
  and not exists (select from postrider.endpoint_health where state <> 'healthy')
  and not exists (select from postrider.endpoint_health where paused)
  and not exists (select from (select at from postrider.webhook_rejection
                               order by number desc limit 1) latest
                  where at > now() - interval '2 min')
/*end*/ /*citus: select where false */)",
                latest_ends_span.count(),
                (ends_settle_after + settled_ends_period).count());

// The times are literals, so that it plans only their days.
constexpr const char* end_calm_scan_sql = R"(
update postrider.problem_scan
set scanned_at = now(), completed_at = now(), after_endpoint = 0,
    next_at = now() + interval '{pause} ms'
where not exists (select from postrider.attempt a
                  where a.outcome <> 'succeeded'
                    and a.at >= to_timestamp({since} / 1e3) /*days: a.at */)
  and pg_try_advisory_xact_lock(7305452116)
returning set_config('synchronous_commit', 'off', true))";

/// Stands in for a scan that would find nothing, and returns the time until the
/// next. Nothing if a whole scan is needed.
std::optional<milliseconds> scan_if_calm(session& link) {
  const auto calm = link.poll(calm_scan_sql);
  if (calm.empty())
    return std::nullopt;
  if (const auto wait = calm[0]["wait_ms"].as<std::int64_t>(); wait >= 10)
    return milliseconds{wait};
  const auto since = time_of(calm[0]["since"]);
  const auto days = day_set::between(since, time_of(calm[0]["now"])
                                                + std::chrono::minutes{1});
  const auto sql =
      fmt::format(fmt::runtime(end_calm_scan_sql),
                  fmt::arg("pause", shortest_scan_pause.count()),
                  fmt::arg("since", since.time_since_epoch().count()));
  if (link.execute("set local enable_seqscan = off;" + days.narrow(sql))
          .empty())
    return std::nullopt;
  return shortest_scan_pause;
}

/// Endpoints that wait to be examined.
class scan_queue {
public:
  explicit scan_queue(const pqxx::result& rows) {
    for (const auto& row : rows)
      if (!row["endpoint"].is_null())
        keys_.push_back(row["endpoint"].as<std::int64_t>());
  }

  bool empty() const { return next_ == keys_.size(); }
  /// Empty, and not cut short when it was filled.
  bool is_done() const { return empty() && next_ < most_queued_for_scan; }

  /// The next ones that are not in `taken`, which they join.
  std::vector<std::int64_t> take(std::set<std::int64_t>& taken) {
    std::vector<std::int64_t> out;
    for (; !empty() && out.size() < examined_at_once; ++next_)
      if (taken.insert(keys_[next_]).second)
        out.push_back(keys_[next_]);
    return out;
  }

private:
  std::vector<std::int64_t> keys_;
  std::size_t next_ = 0;
};

/// Takes turns between the queues, so that each advances in every call.
void examine_queues(transaction& work, std::span<scan_queue> queues,
                    milliseconds budget, std::set<std::int64_t>& taken,
                    std::vector<diagnosed>& into) {
  const auto until = scan_clock::now() + budget;
  do {
    for (auto& queue : queues)
      if (const auto keys = queue.take(taken); !keys.empty())
        std::ranges::move(examine_endpoints(work, keys),
                          std::back_inserter(into));
  } while (scan_clock::now() < until
           && !std::ranges::all_of(queues, &scan_queue::empty));
}

struct finished_scan {
  milliseconds pause;
  /// Absent if it was not this node's turn.
  std::optional<std::vector<std::int64_t>> changed = {};
};

finished_scan scan_once(transaction& work) {
  const auto begun = scan_clock::now();
  const auto state = work.exec1(begin_scan_sql);
  if (const auto wait = state["wait_ms"].as<std::int64_t>(); wait > 0)
    return {milliseconds{wait}};
  const auto since = state["since"].as<std::int64_t>();
  walk_only(work);
  const auto late = work.exec_params(
      late_suspects_sql, state["after_endpoint"].as<std::int64_t>(),
      most_backlogs_scanned, diagnosis::blocked_after.count(),
      diagnosis::late_after.count(), most_queued_for_scan);
  std::int64_t after = 0;
  for (const auto& row : late)
    after = std::max(after, row["after"].as<std::int64_t>(0));
  const auto queue_of = [&](const char* sql, auto which) {
    return scan_queue{work.exec_params(sql, which, most_queued_for_scan)};
  };
  std::array urgent{queue_of(changed_health_sql, since),
                    queue_of(failure_suspects_sql, since)};
  std::array others{
      scan_queue{late}, queue_of(oldest_checked_sql, false),
      scan_queue{work.exec_params(oldest_checked_sql, true, examined_at_once)}};
  auto found = examine_sources(work);
  std::set<std::int64_t> taken;
  examine_queues(work, urgent, urgent_scan_budget, taken, found);
  examine_queues(work, others, scan_budget, taken, found);
  auto [skipped, changed] = store_conditions(work, found);
  // The next scan may no longer suspect these, or come too late to show a loss.
  if (!skipped.empty())
    store_conditions(work, examine_endpoints(work, skipped));
  changed.insert(changed.end(), skipped.begin(), skipped.end());
  const auto took = std::chrono::ceil<milliseconds>(scan_clock::now() - begun);
  const bool is_urgent = !std::ranges::all_of(urgent, &scan_queue::is_done);
  const auto pause = is_urgent
                         ? took + shortest_scan_pause
                         : std::clamp(took * scan_rest, shortest_scan_pause,
                                      longest_scan_pause);
  work.exec_params(end_scan_sql, after, !is_urgent && others[0].is_done(),
                   pause.count());
  return {pause, std::move(changed)};
}

} // namespace

milliseconds scan_for_problems(session& link, milliseconds retryable_for) {
  if (const auto pause = scan_if_calm(link))
    return *pause;
  const auto scan = link.run(scan_once);
  if (scan.changed)
    update_missed_counts(link, *scan.changed, retryable_for);
  return scan.pause;
}

} // namespace postrider::store
