#include "store/maintenance/replay_missed.hpp"

#include "store/catalog/deliveries/dead_letter_query.hpp"
#include "store/catalog/deliveries/put_back.hpp"

namespace postrider::store {

namespace {

// The locks of a single retry. The statements after this one see what their
// previous holders did.
constexpr const char* lock_missed_sql = R"(
select pg_advisory_xact_lock(7305452, (id & 2147483647)::int4)
from unnest($1::int8[]) as id)";

// Leaves them in backoff. The next statement, which is quick on Citus too,
// gives all their due times from one clock reading.
const std::string requeue_ended_sql = put_back(R"(
where a.delivery = any($1::int8[]) and a.final and a.outcome <> 'succeeded'
  and a.at <= timestamptz 'epoch' + $2::int8 * interval '1 us'
  and not exists (select from postrider.delivery o
                  where o.partition = a.partition and o.id = a.delivery
                  /*plain*/ offset 0 /*end*/))" + last_end("a"),
                                               true, "now() + interval '1 h'");

// A locked row has an outcome being recorded. Not waiting avoids deadlocks.
// On Citus, each shard would read its own clock in `chosen`.
const std::string end_backoff_sql = R"(
with chosen as materialized (
  select d.partition, d.id
  from postrider.delivery d
  where d.endpoint = $2::int8 and d.id + 0 = any($1::int8[])
    and d.state = 'retrying' and d.blocked_at is null
    and d.due_at > statement_timestamp()
  /*plain*/ for no key update skip locked /*end*/
), waiting as materialized (
  select partition, id, )" + due_in_order("$1::int8[]", "id")
                                    + R"( as due_at,
         statement_timestamp() as moment
  from chosen)
update postrider.delivery d set due_at = w.due_at
from waiting w
where d.partition = any(array[w.partition]) and d.id = w.id
  and d.state = 'retrying' and d.due_at > w.moment)";

} // namespace

std::int64_t requeue_missed(transaction& work, std::int64_t endpoint,
                            const std::vector<std::int64_t>& ids,
                            std::int64_t moment) {
  if (ids.empty())
    return 0;
  const auto listed = number_array(ids);
  work.exec_params(lock_missed_sql, listed);
  work.exec_params(requeue_ended_sql, listed, moment);
  return work.exec_params(end_backoff_sql, listed, endpoint).affected_rows();
}

} // namespace postrider::store
