#pragma once

#include "store/pg/dialect.hpp"
#include "store/pg/pg.hpp"

#include <fmt/core.h>

#include <string>

namespace postrider::store::statements {

/// Reads statistics, the catalog and the health of endpoints, but no delivery.
inline constexpr pg::statement backlog_vitals{"backlog_vitals", R"(
select now(), estimates.open, estimates.due, estimates.held,
       (select (max(to_date(right(c.relname, 8), 'YYYYMMDD'))
                - (now() at time zone 'UTC')::date)::int4
        from pg_inherits i join pg_class c on c.oid = i.inhrelid
        where i.inhparent = 'postrider.event'::regclass),
       (select (max(to_date(right(c.relname, 8), 'YYYYMMDD'))
                - (now() at time zone 'UTC')::date)::int4
        from pg_inherits i join pg_class c on c.oid = i.inhrelid
        where i.inhparent = 'postrider.attempt'::regclass),
       sick.degraded, sick.suspended, sick.disabled, sick.paused,
       (select coalesce(max(pg_current_wal_lsn() - restart_lsn), 0)::int8
        from pg_replication_slots)
from (select count(*) filter (where state = 'degraded') as degraded,
             count(*) filter (where state = 'suspended') as suspended,
             count(*) filter (where state = 'disabled') as disabled,
             (select count(*) from postrider.endpoint_health
              where paused) as paused
      from postrider.endpoint_health where state <> 'healthy') as sick,
     postrider.queue_estimates() as estimates)"};

/// Counts at most 10 001 each of the retries and of what is held, and finds the
/// first retry, blocked and scheduled delivery. No retry is due before $1, as
/// far as is known; the count relies on that only while there is a floor.
inline constexpr pg::statement backlog_summary{"backlog_summary", R"(
select (select count(*) from (
          select 1 from postrider.delivery
          where due_at < 'infinity'
            /*plain*/ and due_at >= (select case when postrider.has_floor()
              then $1::timestamptz else '-infinity' end) /*end*/
          limit 10001) r),
       (select count(*) from (select 1 from postrider.delivery
                              where due_at = 'infinity' limit 10001) h),
       (select due_at from postrider.delivery
        where due_at > $1::timestamptz and due_at < 'infinity'
        order by due_at limit 1),
       (select blocked_at from postrider.delivery
        where due_at > '6000-01-01' and due_at < 'infinity'
        order by due_at limit 1),
       (select due_at from postrider.scheduled_delivery
        where due_at >= (select postrider.schedule_floor())
        order by due_at limit 1))"};

// A delivery's `start` is its event's id, or for one that was scheduled an id
// with its due time: it is not late before that.

/// The earliest start among the first held deliveries of endpoints.
/// One index lookup for each of at most 10 000 failing or recovering endpoints,
/// those longest in their state first.
inline constexpr const char* backlog_held_from = R"((
  select endpoint, partition from postrider.endpoint_health
  where not paused and (intake = 'held' or state = 'suspended' or releasing)
  order by since limit 10000) h)";
inline const std::string backlog_held_sql = fmt::format(
    R"(
select head.start
from {}
cross join lateral (
  select coalesce(postrider.uuid_at(d.scheduled_for), d.event) as start
  from postrider.delivery d
  where d.endpoint = h.endpoint and d.due_at = 'infinity' {}
  order by d.id + 0 limit 1) head
order by head.start limit 1)",
    citus::per_endpoint(backlog_held_from, "h"), citus::at_home("d", "h"));
inline const pg::statement backlog_held{"backlog_held",
                                        backlog_held_sql.c_str()};

/// Everything that holds back vacuum in this database: a key that lasts as long
/// as the hold, and its start if known. Only members of pg_read_all_stats see
/// when another role's transaction began. A writing transaction in any database
/// counts, because it holds back the xmin of every new snapshot.
inline constexpr pg::statement backlog_snapshots{"backlog_snapshots", R"(
select concat_ws(' ', pid, coalesce(backend_xid, backend_xmin)), xact_start
from pg_stat_activity
where usesysid is not null and pid <> pg_backend_pid()
  and pid not in (select pid from pg_stat_progress_vacuum)
  and (backend_xid is not null
       or backend_xmin is not null
          and (datname = current_database() or datname is null))
union all
select transaction::text, prepared from pg_prepared_xacts
union all
select concat_ws(' ', slot_name, xmin), null from pg_replication_slots
where xmin is not null)"};

/// From each partition its first rows among the $4 ids behind an id: the first
/// queued one of them and its start, the last of them, whether there may be
/// more, and the first one's endpoint. A lateral join from an array, as
/// `read_lagging`. A replayed delivery starts at the replay, which its deadline
/// shows.
inline const std::string backlog_heads_sql = fmt::format(
    R"(
select h.partition, h.id, coalesce(
         (select greatest(h.start, postrider.uuid_at(h.deadline - e.max_age))
          from postrider.replayed r, postrider.endpoint e
          where (r.event, r.endpoint, r.delivery) = (h.start, h.endpoint, h.id)
            and e.id = h.endpoint), h.start),
       h.last, h.more, h.endpoint
from (
  select w.partition,
         (array_agg(d.id order by d.id) filter (where d.queued))[1] as id,
         (array_agg(d.start order by d.id) filter (where d.queued))[1] as start,
         (array_agg(d.endpoint order by d.id) filter (where d.queued))[1]
           as endpoint,
         (array_agg(d.deadline order by d.id) filter (where d.queued))[1]
           as deadline,
         max(d.id) as last, count(*) = $3::int4 as more
  from {}
  cross join lateral (
    select q.id, q.endpoint, q.deadline, q.due_at is null as queued,
           coalesce(postrider.uuid_at(q.scheduled_for), q.event) as start
    from postrider.delivery q
    where q.partition = w.partition and q.id > w.after
      and q.id <= w.after + $4::int8 {}
    order by q.id limit $3::int4) d
  group by w.partition /*citus: , w.home offset 0 */) h)",
    citus::per_partition(
        "unnest($1::int2[], $2::int8[]) as w(partition, after)", "w"),
    citus::at_home("q", "w"));
inline const pg::statement backlog_heads{"backlog_heads",
                                         backlog_heads_sql.c_str()};

/// Has one row without a state if there is no problem.
inline constexpr pg::statement backlog_problems{"backlog_problems", R"(
select -postrider.ms_until(coalesce(s.scanned_at, s.next_at)), p.*
from postrider.problem_scan s
left join (select state, cause, count(*), sum(waiting + lost)::int8,
                  count(acknowledged_at)
           from postrider.problem group by state, cause) p on true)"};

inline constexpr pg::statement backlog_missed{"backlog_missed", R"(
select count(*), coalesce(sum(count), 0)::int8,
       (select count(*) from postrider.source_failure)
from postrider.missed where count > 0)"};

/// Losing a sample in a crash is harmless, so its commit waits for nothing.
inline constexpr pg::statement backlog_record{"backlog_record", R"(
with series as (
  insert into postrider.backlog_age as a (at, max_ms)
  values (date_bin('10 s', now(), timestamptz 'epoch'), $1::int8)
  on conflict (at) do update set max_ms = greatest(a.max_ms, excluded.max_ms))
insert into postrider.backlog_sample
  (sampled_at, oldest_ms, deliveries, endpoints)
values (now(), $1::int8, $2::int8[], $3::int8[])
on conflict (id) do update
  set sampled_at = now(), oldest_ms = excluded.oldest_ms,
      deliveries = excluded.deliveries, endpoints = excluded.endpoints
returning set_config('synchronous_commit', 'off', true))"};

} // namespace postrider::store::statements
