#include "store/catalog/problems/problem_scan.hpp"

#include "core/condition/diagnosis.hpp"
#include "store/catalog/catalog_impl.hpp"
#include "store/catalog/problems/examine.hpp"

#include <algorithm>
#include <array>
#include <iterator>
#include <set>

namespace postrider::store {

namespace {

using std::chrono::milliseconds;
using scan_clock = std::chrono::steady_clock;

constexpr milliseconds scan_budget{200};
constexpr milliseconds shortest_scan_pause{2'000};
constexpr milliseconds longest_scan_pause{10'000};
constexpr int scan_rest = 40;
constexpr std::size_t examined_at_once = 50;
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

// The endpoints that may have a problem but no row, in a random order, since
// some stay ok. The row without an endpoint says where the next scan continues.
constexpr const char* suspects_sql = R"(
with heads as materialized (
  select * from postrider.first_deliveries($1::int8, $2::int4)
), suspects as (
  select endpoint from heads h
  where event < postrider.uuid_at(now() - $3::int8 * interval '1 s')
    and (event < postrider.uuid_at(now() - $4::int8 * interval '1 s')
         or (select ordering = 'strict' from postrider.endpoint
             where id = h.endpoint))
  union all
  select endpoint from postrider.dead_lettered_endpoints(
    timestamptz 'epoch' + $5::int8 * interval '1 ms')
  union all
  select endpoint from postrider.endpoint_health where state <> 'healthy'
  union all
  select endpoint from postrider.endpoint_health where paused
)
(select endpoint, null::int8 as after
 from (select endpoint from suspects
       except select endpoint from postrider.problem) s
 where (select deleted_at is null from postrider.endpoint where id = s.endpoint)
 order by random() limit $6::int4)
union all
select null, case when count(*) = $2::int4 then max(endpoint) else 0 end from heads)";

constexpr const char* changed_health_sql = R"(
select distinct c.endpoint
from postrider.health_change c
where c.at > timestamptz 'epoch' + $1::int8 * interval '1 ms'
  and (select p.checked_at < c.at + interval '1 s' from postrider.problem p
       where p.endpoint = c.endpoint)
limit $2::int4)";

// The others keep their state until their health changes.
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

/// Endpoints that wait to be examined.
class scan_queue {
public:
  explicit scan_queue(const pqxx::result& rows) {
    for (const auto& row : rows)
      if (!row["endpoint"].is_null())
        keys_.push_back(row["endpoint"].as<std::int64_t>());
  }

  bool empty() const { return next_ == keys_.size(); }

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

/// Takes turns between the queues, so that each advances in every scan.
void examine_queues(transaction& work, std::span<scan_queue> queues,
                    scan_clock::time_point until,
                    std::vector<diagnosed>& into) {
  std::set<std::int64_t> taken;
  do {
    for (auto& queue : queues)
      if (const auto keys = queue.take(taken); !keys.empty())
        std::ranges::move(examine_endpoints(work, keys),
                          std::back_inserter(into));
  } while (scan_clock::now() < until
           && !std::ranges::all_of(queues, &scan_queue::empty));
}

milliseconds scan_once(transaction& work) {
  const auto begun = scan_clock::now();
  const auto state = work.exec1(begin_scan_sql);
  if (const auto wait = state["wait_ms"].as<std::int64_t>(); wait > 0)
    return milliseconds{wait};
  const auto since = state["since"].as<std::int64_t>();
  walk_only(work);
  const auto suspects = work.exec_params(
      suspects_sql, state["after_endpoint"].as<std::int64_t>(),
      most_backlogs_scanned, diagnosis::blocked_after.count(),
      diagnosis::late_after.count(), since, most_queued_for_scan);
  std::int64_t after = 0;
  for (const auto& row : suspects)
    after = std::max(after, row["after"].as<std::int64_t>(0));
  const auto queue_of = [&](const char* sql, auto which) {
    return scan_queue{work.exec_params(sql, which, most_queued_for_scan)};
  };
  std::array queues{queue_of(changed_health_sql, since), scan_queue{suspects},
                    queue_of(oldest_checked_sql, false),
                    queue_of(oldest_checked_sql, true)};
  auto found = examine_sources(work);
  examine_queues(work, queues, scan_clock::now() + scan_budget, found);
  store_conditions(work, found);
  const auto pause = std::clamp(
      std::chrono::ceil<milliseconds>(scan_clock::now() - begun) * scan_rest,
      shortest_scan_pause, longest_scan_pause);
  const bool is_complete = queues[0].empty() && queues[1].empty()
                           && std::ssize(suspects) <= most_queued_for_scan;
  work.exec_params(end_scan_sql, after, is_complete, pause.count());
  return pause;
}

} // namespace

milliseconds scan_for_problems(session& link) {
  return link.run(scan_once);
}

} // namespace postrider::store
