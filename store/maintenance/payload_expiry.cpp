#include "store/maintenance/payload_expiry.hpp"

#include "store/catalog/catalog_impl.hpp"
#include "store/error.hpp"
#include "store/maintenance/payload_scan.hpp"
#include "store/maintenance/task_progress.hpp"

#include <algorithm>
#include <vector>

namespace postrider::store {

namespace {

using std::chrono::milliseconds;

constexpr milliseconds longest_expiry_pause{10'000};
constexpr milliseconds shortest_expiry_pause{10};
constexpr milliseconds expiry_lag_allowance{600'000};
constexpr int most_checks_at_once = 2'000;
constexpr std::int64_t few_dead_checks = 1'000;

// A node that stalls must not keep the retention lock.
constexpr const char* begin_expiry_sql = R"(
set local idle_in_transaction_session_timeout = '10s';
select postrider.older_node('payload_lifetimes') is not null,
       pg_stat_get_dead_tuples('postrider.payload_check'::regclass))";

constexpr const char* take_checks_sql = R"(
with due as materialized (
  select place, sum(size) over (rows unbounded preceding) - size as before
  from (select ctid as place, size from postrider.payload_check
        where due_at >= (select timestamptz 'epoch' + $1::int8 * interval '1 ms')
          and due_at <= (select now())
        order by due_at, id limit $2::int4) as first
), taken as (
  delete from postrider.payload_check
  where ctid = any(array(select place from due where before < $3::int4))
  returning due_at, events
)
select unnest(events), floor(extract(epoch from due_at) * 1000)::int8
from taken)";

struct expiry_progress {
  bool more = false;
  std::int64_t removed = 0;
};

/// Deletes the next checks that are due, and moves the task's position.
std::vector<uuid> take_checks(transaction& work, task_progress& task,
                              milliseconds pause) {
  std::vector<uuid> out;
  for (const auto& row :
       work.exec_params(take_checks_sql, task.position, most_checks_at_once,
                        payload_review::events_at_once)) {
    out.push_back(id_of(row[0]));
    task.position = std::max(task.position, row[1].as<std::int64_t>());
  }
  // A producer may be about to commit one.
  if (std::ssize(out) < most_checks_at_once)
    task.position = task.now - pause.count();
  return out;
}

expiry_progress review_next(transaction& work, const retention_rules& rules,
                            milliseconds pause) {
  auto task = claim_task(work, expire_payloads_task);
  if (!task)
    return {};
  const auto facts = work.exec1(begin_expiry_sql);
  if (facts[0].as<bool>())
    return {};
  walk_only(work);
  const auto dead = facts[1].as<std::int64_t>();
  task->rewind_if_due(dead);
  const auto checks = take_checks(work, *task, pause);
  const payload_time now{milliseconds{task->now}};
  payload_review review{work, rules, now, pause};
  review.add_checks(checks);
  const auto scan = scan_payloads(work, rules.payloads, now, review);
  const auto did = review.finish();
  const bool more =
      scan.more || did.more || std::ssize(checks) >= most_checks_at_once;
  // An idle node writes only to keep the task from seeming late.
  if (checks.empty() && dead < few_dead_checks && task->due_at > task->now)
    return {more, did.removed};
  if (!more)
    task->due_at =
        (scan.complete_until + expiry_lag_allowance).time_since_epoch().count();
  save_task(work, expire_payloads_task, *task);
  return {more, did.removed};
}

} // namespace

payload_expiry_step expire_payloads(session& link,
                                    const retention_rules& rules) {
  using std::chrono::steady_clock;
  const auto pause = std::min(rules.every, longest_expiry_pause);
  const auto began = steady_clock::now();
  try {
    const auto did = link.run(
        [&](transaction& work) { return review_next(work, rules, pause); });
    const auto rest = std::chrono::ceil<milliseconds>(
        rest_after(steady_clock::now() - began));
    return {did.more ? std::max(rest, shortest_expiry_pause) : pause,
            did.removed};
  } catch (const error& fault) {
    if (fault.sqlstate() != "55P03")
      throw;
    return {std::min(pause, milliseconds{1'000})};
  }
}

} // namespace postrider::store
