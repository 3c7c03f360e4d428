#pragma once

#include "store/pg/pg.hpp"
#include "store/queue/packs.hpp"

#include <array>
#include <string>
#include <vector>

// The forms of the outcome write. All are fenced row by row: the
// partition is still this node's under the epoch of the row's lease, or was
// handed over with a reservation, and the row is there with the attempts that
// it had when it was read. Of two writers of one row the second waits for the
// first, looks at the row again and finds it gone or changed: it hits nothing
// and appends nothing. Each returns one array, with the ordinals of the rows
// that it hit.
//
// The event and endpoint are compared too, because a failover or restore can
// give the same id and epoch to another delivery.
//
// The plans hold whatever the statistics say. Of an empty table a plain join
// would walk the whole index for each batch, and would go on so when the table
// has filled; `= any(array[…])` leaves only the probe row by row. The fence is
// a hashed list of this node's leases; `is true` keeps it from becoming a join.

namespace postrider::store::statements {

inline std::vector<std::string> settler_settings() {
  return {"set enable_seqscan = off", "set enable_bitmapscan = off",
          "set enable_mergejoin = off",
          "set plan_cache_mode = force_generic_plan"};
}

inline const std::string passes_fence = R"(((g.partition, g.epoch) in (
          select p.id, p.epoch from postrider.partition p
          where p.owner = $1::uuid
          union all
          select r.partition, r.epoch from postrider.reservation r
          where r.node = $1::uuid
            and r.expires_at = postrider.until_node_expires())) is true)";

/// All succeeded: rows are deleted and their final attempts appended; nothing
/// is updated. `unnest` in a select list streams its values, while in `from` it
/// would first copy each array into a tuple store.
inline std::string succeeded_sql(const std::string& more_columns,
                                 const std::string& match,
                                 const std::string& record) {
  return R"(
with ended as (
  /*citus:
  select ($5::int8[])[place] as id, endpoint, event,
         ($3::int2[])[place] as partition, ($6::int2[])[place] as attempts,
         ($7::int4[])[place] as n, ($8::int2[])[place] as status,
         ($9::int4[])[place] as duration_ms, ($10::int4[])[place] as ago_ms,
         ($11::int8[])[place] as version
  from postrider.settle_on_shards($1::uuid, $3::int2[], $4::int8[], $5::int8[],
                                  $6::int2[], $12::int8[], $13::uuid[]) */
  /*plain*/
  delete from postrider.delivery d
  using (select unnest($3::int2[]) as partition, unnest($4::int8[]) as epoch,
                unnest($5::int8[]) as delivery, unnest($6::int2[]) as attempts,
                unnest($7::int4[]) as n, unnest($8::int2[]) as status,
                unnest($9::int4[]) as duration_ms,
                unnest($10::int4[]) as ago_ms, unnest($11::int8[]) as version,
                unnest($12::int8[]) as target, unnest($13::uuid[]) as subject)"
         + more_columns + R"() g
  where )"
         + passes_fence + R"(
    and (d.endpoint = g.target and d.event = g.subject) is true
    and d.attempts = g.attempts and )"
         + match + R"(
  returning d.id, d.endpoint, d.event, d.partition, d.attempts,
            g.n, g.status, g.duration_ms, g.ago_ms, g.version
  /*end*/
), noted as ()"
         + record + R"()
select array(select n::int8 from ended))";
}

inline const std::string record_rows = R"(
  insert into postrider.attempt (
    delivery, endpoint, event, duration_ms, partition, number, status, sent,
    final, outcome, started_at, node, endpoint_version)
  select id, endpoint, event, duration_ms, partition, attempts, status, true,
         true, 'succeeded', now() - ago_ms * interval '1 ms', $2::text, version
  from ended)";

inline const std::string record_packs = R"(
  insert into postrider.success (
    block, endpoint, endpoint_version, partition, status, node, deliveries,
    events, durations_ms, started_ms_ago)
  select )" + packs::block_of("id") + R"(, endpoint, version, partition, status,
         $2::text, array_agg(id), array_agg(event), array_agg(duration_ms),
         array_agg(ago_ms)
  from ended group by 1, 2, 3, 4, 5)";

/// A node from before packs would miss them, so nothing is hit while one runs.
inline const std::string no_older_node = R"(
    and (select postrider.older_node('packed_successes')) is null)";

inline const std::string match_key =
    "d.partition = any(array[g.partition]) and d.id = g.delivery";

/// Finds each row at the address where it was read, without an index. The
/// address can hold another row by now, so the key is still compared; `is true`
/// keeps the planner from using it for the search.
inline const std::string match_address =
    "d.ctid = g.location "
    "and (d.partition = g.partition and d.id = g.delivery) is true";
inline const std::string address_column = ", unnest($14::tid[]) as location";

inline const std::array succeeded_texts{
    succeeded_sql("", match_key, record_rows),
    succeeded_sql(address_column, match_address, record_rows),
    succeeded_sql("", match_key + no_older_node, record_packs),
    succeeded_sql(address_column, match_address + no_older_node, record_packs)};
inline const pg::statement settle_succeeded{"settle_succeeded",
                                            succeeded_texts[0].c_str()};
inline const pg::statement settle_by_address{"settle_by_address",
                                             succeeded_texts[1].c_str()};
inline const pg::statement pack_by_key{"pack_by_key",
                                       succeeded_texts[2].c_str()};
inline const pg::statement pack_by_address{"pack_by_address",
                                           succeeded_texts[3].c_str()};

inline const std::string all_outcomes = R"(
       unnest($3::int2[], $4::int8[], $5::int8[], $6::int2[], $7::int4[],
              $8::int2[], $9::int4[], $10::int4[], $11::int8[], $12::int8[],
              $13::uuid[], $14::text[], $15::text[], $16::text[], $17::bool[],
              $18::bool[], $19::int8[], $20::text[], $21::text[], $22::bool[],
              $23::int2[], $24::text[], $25::int4[], $26::int8[], $27::int8[],
              $28::bool[])
         as g(partition, epoch, delivery, attempts, n, status, duration_ms,
              ago_ms, version, target, subject, outcome, reason, error, ended,
              sent, wait_ms, response, name, hold, home, step, timeout_ms,
              outage_ms, extension_ms, outside_schedule))";

/// Only on Citus, where a worker runs it: successes and ordinary retries. It
/// leaves the retries of an endpoint that is deleted or has an erasure to
/// `settle`.
inline const std::string settle_on_worker_sql = R"(/*citus:
with hit as (
  select n, delivery, target, subject, duration_ms, partition, attempts, status,
         ended, outcome, reason, error, ago_ms, response, version, s.sequence
  from postrider.settle_on_shards(
         $1::uuid, $3::int2[], $4::int8[], $5::int8[], $6::int2[], $12::int8[],
         $13::uuid[], $17::bool[], $19::int8[], $27::int8[]) as s
  join )" + all_outcomes + R"( on g.n = s.place - 1
), noted as (
  insert into postrider.attempt (
    delivery, endpoint, event, duration_ms, partition, number, status, sent,
    final, outcome, reason, error, started_at, node, response,
    endpoint_version, sequence)
  select delivery, target, subject, duration_ms, partition, attempts, status,
         true, ended, outcome, reason, error, now() - ago_ms * interval '1 ms',
         $2::text, response, version, sequence
  from hit)
select array(select n::int8 from hit) */)";
inline const pg::statement settle_on_worker{"settle_on_worker",
                                            settle_on_worker_sql.c_str()};

/// Any outcomes. What is neither sent nor ended is a deferral: it moves
/// due_at and leaves no attempt. Who ends without another chance is told of.
/// A row is held only if its endpoint takes nothing, as this snapshot has it:
/// else nobody would look for it should the word of that never be written. Then
/// it is retried, or stays as it is when nothing was sent; whoever writes the
/// word later holds what is queued after it. A retry for an endpoint that was
/// deleted meanwhile is due at once, to end as cancelled. An unsent row is also
/// held while the endpoint is `releasing`, which makes its owner look for it.
/// So is a queued row that is forwarded, to keep its place among the held ones.
///
/// The response to a request with an erased payload is not stored.
///
/// Strict streams advance in the same transaction, once all rows are written.
/// Each gap timeout adds -1 to the result. The update uses only `given` and
/// immutable functions, as Citus requires.
inline const std::string settle_sql = R"(
with given as materialized (
  select g.*, case when not g.hold and g.step <> 'forward' then false
                   else coalesce((select h.intake <> 'queued'
                                         or h.releasing and not g.sent
                                  from postrider.endpoint_health h
                                  where h.endpoint = g.target), false)
              end as held,
         case when g.ended then null
              when exists (select from postrider.endpoint e
                           where e.id = g.target and e.deleted_at is not null)
              then now()
              when g.step not in ('block', 'block_held')
              then now() + g.wait_ms * interval '1 ms' end as retry_at,
         now() + (g.wait_ms - nullif(g.extension_ms, 0)) * interval '1 ms'
           as backoff_until,
         case when g.step <> 'forward' then g.partition
              else (select e.partition from postrider.endpoint e
                    where e.id = g.target) end as new_owner,
         g.response is not null and exists (
           select from postrider.endpoint e
           where e.id = g.target
             and postrider.erasure_entry(g.delivery) = any(e.withdrawn) offset 0)
           as erased,
         now() as moment
  from )" + all_outcomes + R"(
  where )" + passes_fence + R"(
    /*citus: and pg_current_xact_id() is not null */
), ended as (
  delete from postrider.delivery d using given g
  where g.ended and d.partition = any(array[g.home])
    and d.id = g.delivery and d.attempts = g.attempts
    and (d.endpoint = g.target and d.event = g.subject) is true
  returning d.endpoint, d.event, d.stream, d.sequence, 0::int8 as place, g.*
), later as (
  update postrider.delivery d
  set state = case when g.held and (g.hold or d.state = 'queued')
                   then 'held' else 'retrying' end,
      attempts = d.attempts + g.sent::int,
      max_attempts = case when g.sent and g.outside_schedule
                          then postrider.with_uncounted_attempts(d.max_attempts, 1)
                          else d.max_attempts end,
      auth_retried = d.auth_retried or g.status in (401, 403) is true,
      due_at = case when g.held and (g.hold or d.state = 'queued')
                    then 'infinity' else coalesce(
                 g.retry_at,
                 postrider.blocked_due_at(coalesce(d.blocked_at, g.moment))) end,
      blocked_at = case when g.step in ('block', 'block_held')
                        then coalesce(d.blocked_at, g.moment)
                        when not g.sent then d.blocked_at end,
      backoff_until = g.backoff_until,
      moved_to = nullif(g.new_owner, g.home)
  from given g
  where not g.ended and d.partition = any(array[g.home])
    and d.id = g.delivery and d.attempts = g.attempts
    and (d.endpoint = g.target and d.event = g.subject) is true
    and (g.sent or g.held or not g.hold)
    and (g.step <> 'forward' or d.state <> 'held')
  returning d.endpoint, d.event, d.stream, d.sequence,
            postrider.stream_position(d.stream_order, d.id), g.*
), hit as (
  select * from ended union all select * from later
), noted as (
  insert into postrider.attempt (
    delivery, endpoint, event, duration_ms, partition, number, status, sent,
    final, outcome, reason, error, started_at, node, response,
    endpoint_version, sequence)
  select delivery, endpoint, event, duration_ms, home, attempts, status,
         sent, ended, outcome, reason, error,
         now() - ago_ms * interval '1 ms', $2::text,
         case when (target, ago_ms) not in (select target, ago_ms from given
                                            where erased) then response end,
         version, sequence
  from hit where ended or sent
), news as (
  select postrider.tell_exhausted(
           array_agg(delivery), array_agg(name), array_agg(endpoint),
           array_agg(event), array_agg(reason)) as told
  from ended where reason in ('exhausted', 'expired') having count(*) > 0
), svix_news as (
  select postrider.tell_svix_attempts(
           array_agg(case when not ended then 'failing'
                          when outcome = 'failed' then 'exhausted'
                          else 'recovered' end),
           array_agg(delivery), array_agg(endpoint), array_agg(event),
           array_agg(attempts), array_agg(status)) as told
  from hit
  where case when not ended then sent and attempts = 3
             else outcome = 'failed' or outcome = 'succeeded' and attempts >= 4 end
  having count(*) > 0
), streams as materialized (
  select endpoint, stream, count(*) filter (where ended)::int as ended,
         now() - min(outage_ms) * interval '1 ms' as outage_end,
         max(timeout_ms) * interval '1 ms' as timeout,
         max(case when step = 'block_held'
                  then postrider.block_held(endpoint, stream, place) end)
  from (select * from hit where step not in ('', 'forward') order by n) h
  group by endpoint, stream
)
select array(
  select n::int8 from hit where coalesce((select told from news), 0) >= 0
    and coalesce((select told from svix_news), 0) >= 0
  union all
  select -1 from streams
  where postrider.advance_stream(endpoint, stream, ended, outage_end,
                                 timeout)))";
inline const pg::statement settle{"settle", settle_sql.c_str()};

} // namespace postrider::store::statements
