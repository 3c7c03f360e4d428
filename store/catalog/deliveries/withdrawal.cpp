#include "store/catalog/deliveries/withdrawal.hpp"

#include "store/error.hpp"

#include <map>

namespace postrider::store {

namespace {

// With nobody is what waits for longer than this takes, and what is held; but
// of that the oldest may be a trial, and all of it may be on its way out. What
// is locked is being settled: nobody waits here, and so never in a circle.
constexpr const char* end_sql = R"(
with idle as (
  select d.partition, d.id, d.due_at
  from /*plain*/ postrider.delivery /*end*/
       /*citus: (select * from postrider.delivery
                 where partition = any($1::int2[]) and id = any($2::int8[])
                 offset 0) */ d
  join postrider.partition p on p.id = coalesce(d.moved_to, d.partition)
  left join postrider.endpoint_health h on h.endpoint = d.endpoint
  where d.partition = any($1::int2[]) and d.id = any($2::int8[])
    and (p.owner is null or p.expires_at <= now()
         or d.state = 'retrying' and d.due_at > now() + interval '1 s'
         or d.state = 'held' and coalesce(h.intake <> 'queued', false)
            and not h.releasing and not h.resuming
            and (coalesce(h.trial_at > now() + interval '1 s', true)
                 or exists (select from postrider.held_deliveries(d.endpoint, 1) o
                            where o.id < d.id)))
  /*plain*/ for update of d skip locked /*end*/
), ended as (
  delete from postrider.delivery d using idle i
  where d.partition = i.partition and d.id = i.id
    and d.due_at is not distinct from i.due_at
  returning d.*
)
insert into postrider.attempt (
  delivery, endpoint, event, duration_ms, partition, number, sent, final,
  outcome, reason, started_at)
select id, endpoint, event, 0, partition, attempts, false, true, 'cancelled',
       $3, now()
from ended)";

// Other deliveries may be blocked behind these.
constexpr const char* strict_streams_sql = R"(
select distinct d.endpoint, d.stream
from (select endpoint, stream from postrider.delivery
      where partition = any($1::int2[]) and id = any($2::int8[]) offset 0) d
where (select e.ordering = 'strict' from postrider.endpoint e
       where e.id = d.endpoint))";

constexpr const char* left_sql = R"(
select id, endpoint from postrider.delivery
where partition = any($1::int2[]) and id = any($2::int8[]))";

// Those that have ended are taken out once there are many.
constexpr const char* tell_sql = R"(
with listed as materialized (
  select abs(unnest(withdrawn)) as id from postrider.endpoint
  where id = $1::int8 and cardinality(withdrawn) >= 500
), ended as materialized (
  select id from listed
  except
  select id from postrider.delivery
  where endpoint = $1::int8 and id + 0 = any(array(table listed))
)
update postrider.endpoint
set withdrawn = $2::int8[] || array(select w from unnest(withdrawn) as w
                                    where abs(w) not in (table ended))
where id = $1::int8 returning cardinality(withdrawn))";
constexpr int most_told = 1'000;

} // namespace

withdrawn withdraw(transaction& work,
                   const std::vector<std::int64_t>& partitions,
                   const std::vector<std::int64_t>& deliveries,
                   end_reason why) {
  withdrawn out;
  const auto where = number_array(partitions);
  const auto which = number_array(deliveries);
  const auto streams = work.exec_params(strict_streams_sql, where, which);
  out.ended = static_cast<int>(
      work.exec_params0(end_sql, where, which, std::string{to_string(why)})
          .affected_rows());
  for (const auto& row : streams)
    work.exec_params("select postrider.wake_streams($1::int8, $2::int8)",
                     row[0].c_str(), row[1].c_str());
  std::map<std::int64_t, std::vector<std::int64_t>> told; // by endpoint
  for (const auto& row : work.exec_params(left_sql, where, which)) {
    const auto id = row["id"].as<std::int64_t>();
    told[row["endpoint"].as<std::int64_t>()].push_back(
        why == end_reason::payload_erased ? -id : id);
  }
  for (const auto& [endpoint, ids] : told) {
    const auto many =
        work.exec_params1(tell_sql, endpoint, number_array(ids))[0].as<int>();
    if (many > most_told)
      throw error{error::kind::conflict,
                  "too many cancellations are pending for this endpoint"};
    out.told += static_cast<int>(ids.size());
  }
  return out;
}

} // namespace postrider::store
