#pragma once

#include "store/pg/dialect.hpp"
#include "store/pg/endpoint_columns.hpp"
#include "store/pg/pg.hpp"
#include "store/queue/health_rows.hpp"

#include <fmt/core.h>

#include <string>
#include <vector>

// The hot reads. None of them locks or writes, so each may run at any time
// beside any other statement; what a row says may have changed when it is
// used, and the fence of the settlement decides then. A test explains their
// plans.

// Citus workers have no `endpoint` table, so there a row asks for a refresh
// unless `rows_seen` knows better.
#define POSTRIDER_DELIVERY_COLUMNS                                             \
  "d.id, d.partition, d.endpoint, d.event, d.stream, d.attempts, "             \
  "d.max_attempts, d.size, d.deadline, d.due_at, now(), d.auth_retried, "      \
  "case when d.scheduled_as is not null or d.sequence is not null "            \
  "or d.due_at is not null "                                                   \
  "and num_nonnulls(d.moved_to, d.blocked_at, d.overtaken) > 0 "               \
  "then array["                                                                \
  "coalesce(d.moved_to, d.partition), (d.blocked_at is not null)::int, "       \
  "(d.overtaken is true)::int, coalesce(d.sequence, 0), "                      \
  "coalesce(d.stream_order, 0), coalesce(d.scheduled_as, 0), "                 \
  "coalesce(postrider.epoch_ms(d.scheduled_for), 0) * 1000] end, "             \
  "/*plain*/ d.ctid, (select coalesce(max(version), 0) from "                  \
  "postrider.endpoint) /*end*/ /*citus: '(0,0)'::tid, 9223372036854775807 */"
#define POSTRIDER_NO_DELIVERY                                                  \
  "null::int8, null::int2, null::int8, null::uuid, null::int8, null::int2, "   \
  "null::int2, null::int4, null::timestamptz, null::timestamptz, now(), "      \
  "null::bool, null::int8[], null::tid, null::int8"
// Selecting last_value from the sequence takes no lock, and can return a value
// 32 ahead while nextval writes its WAL record. The cursor would then pass ids
// that a later transaction gets.
#define POSTRIDER_POSITION                                                     \
  "coalesce(pg_sequence_last_value('postrider.delivery_id'), 0), "             \
  "pg_current_snapshot()::text, age('3'::xid)"

namespace postrider::store::statements {

/// On Citus: whether the row's transaction had ended in the coordinator's
/// snapshot, which is the parameter `n`. The next one is the transaction id
/// that came next; a row with a later id was restored from another cluster.
inline std::string committed(const char* alias, int n) {
  return fmt::format("/*citus: and (pg_visible_in_snapshot({0}.writer, "
                     "${1}::text::pg_snapshot) "
                     "or {0}.writer >= ${2}::text::xid8) is not false */",
                     alias, n, n + 1);
}

// Endpoints to be left out are a subselect, which the server hashes; an array
// that is not known when a plan is made it would compare one by one.

// Each statement leaves the planner one index to choose, whatever it believes
// of the table's size: `id + 0` is what the index by endpoint is on, and
// `+d.partition` is a filter but no condition for an index.

/// The plan is pinned: one that was made while the table was empty, and is kept
/// by the prepared statement, would read it whole later (PERFORMANCE 2.10). The
/// price that a disabled scan carries would also make the server compile each
/// statement, and start workers for it.
inline std::vector<std::string> reader_settings() {
  return {"set enable_seqscan = off", "set enable_bitmapscan = off",
          "set plan_cache_mode = force_generic_plan",
          "set max_parallel_workers_per_gather = 0",
          "set default_transaction_read_only = on"};
}

/// One row: the highest id given out, the snapshot, and the transaction id that
/// comes next (`age` counts to it), read after the snapshot was taken; then the
/// time and the highest endpoint version.
inline constexpr pg::statement peek{
    "peek", "select " POSTRIDER_POSITION ", now(), "
            "(select coalesce(max(version), 0) from postrider.endpoint)"};

/// The row of `peek`, under the same snapshot as the rows behind it.
inline const std::string read_sql = fmt::format(
    R"(
/*plain*/ select )" POSTRIDER_NO_DELIVERY R"(,
       )" POSTRIDER_POSITION R"(
union all /*end*/
(select )" POSTRIDER_DELIVERY_COLUMNS R"(, null, null, null
 from postrider.delivery d
 where d.partition = any($1::int2[]) and d.id > $2::int8 and d.id <= $3::int8
   and d.due_at is null {}
   and d.endpoint not in (select unnest($4::int8[]))
 order by d.id limit $5::int4))",
    committed("d", 6));
inline const pg::statement read{"read", read_sql.c_str()};

/// The first row that `read` would have, with the row of `peek`. The endpoints
/// of a partition are those of its deliveries.
inline constexpr const char* leap_from = R"((
   select id, partition from postrider.endpoint
   where partition = any($1::int2[])
     and id not in (select unnest($4::int8[]))) e)";
inline const std::string leap_sql = fmt::format(
    R"(
/*plain*/ select )" POSTRIDER_NO_DELIVERY R"(,
       )" POSTRIDER_POSITION R"(
union all /*end*/
(select )" POSTRIDER_DELIVERY_COLUMNS R"(, null, null, null
 from {}
 cross join lateral (
   select /*plain*/ ctid, /*end*/ * from postrider.delivery q
   where q.endpoint = e.id and q.id + 0 > $2::int8 and q.id + 0 <= $3::int8
     and q.due_at is null {}{}
   order by q.id + 0 limit 1) d
 order by d.id limit 1))",
    citus::per_partition(leap_from, "e"), citus::at_home("q", "e"),
    committed("q", 5));
inline const pg::statement leap{"leap", leap_sql.c_str()};

/// A held row belongs to the partition that asks for it, even if it was stored
/// in another before its endpoint moved. Queued rows that were committed to
/// that other partition are read with them. A gate reads from id 0.
inline constexpr const char* read_lagging_from = R"(
  unnest($1::int2[], $2::int8[], $3::int8[], $4::int4[], $6::bool[], $7::bool[])
    with ordinality
    as w(partition, endpoint, after, room, held, unattempted, share))";
inline const std::string read_lagging_sql = fmt::format(
    R"(
select )" POSTRIDER_DELIVERY_COLUMNS R"(, w.partition, w.share
from {}
cross join lateral (
  select /*plain*/ ctid, /*end*/ * from postrider.delivery q
  where q.endpoint = w.endpoint
    and q.id + 0 > /*plain*/ case when w.after = 0
      then postrider.queue_start(w.endpoint) else /*end*/ w.after /*plain*/ end /*end*/
    and q.id + 0 <= $5::int8
    and (q.due_at is null and (+q.partition = w.partition or w.held)
         or w.held and q.due_at = 'infinity')
    and (q.attempts = 0 or not w.unattempted) {}{}
  order by q.id + 0 limit w.room) d
/*citus: order by w.share, d.id */)",
    citus::per_endpoint(read_lagging_from, "w"), citus::at_home("q", "w"),
    committed("q", 8));
inline const pg::statement read_lagging{"read_lagging",
                                        read_lagging_sql.c_str()};

/// By the index on due_at alone: it ends at the limit however much is due. The
/// first row tells the time; on Citus the coordinator's is a parameter.
/// Deliveries that pass the queue (`is_immediate`) are never left out.
inline constexpr pg::statement read_due{"read_due", R"(
/*plain*/ select )" POSTRIDER_NO_DELIVERY R"(
union all /*end*/
(select )" POSTRIDER_DELIVERY_COLUMNS R"(
 from postrider.delivery d
 where d.due_at > $2::timestamptz
   and d.due_at <= /*plain*/ now() /*end*/ /*citus: $5::timestamptz */
   and d.due_at < 'infinity'
   and coalesce(d.moved_to, d.partition) = any($1::int2[])
   and (d.endpoint not in (select unnest($3::int8[]))
        or d.stream = postrider.immediate_stream(d.id) and d.attempts = 0)
 order by d.due_at limit $4::int4))"};

/// Due retries of single endpoints. The time is as in `read_due`.
inline constexpr const char* read_due_lagging_from = R"(
  unnest($1::int2[], $2::int8[], $3::timestamptz[], $4::int4[])
    with ordinality as w(partition, endpoint, after, room, share))";
inline const std::string read_due_lagging_sql = fmt::format(
    R"(
/*plain*/ select )" POSTRIDER_NO_DELIVERY R"(, null::int2, null::int8
union all /*end*/
select )" POSTRIDER_DELIVERY_COLUMNS R"(, w.partition, w.share
from {}
cross join lateral (
  select /*plain*/ ctid, /*end*/ * from postrider.delivery q
  where q.endpoint + 0 = w.endpoint and q.state = 'retrying'
    and q.due_at > w.after
    and q.due_at <= /*plain*/ now() /*end*/ /*citus: $5::timestamptz */
    and coalesce(q.moved_to, q.partition) = w.partition {}
  order by q.due_at limit w.room) d
/*citus: order by w.share, d.due_at */)",
    citus::per_endpoint(read_due_lagging_from, "w"), citus::at_home("q", "w"));
inline const pg::statement read_due_lagging{"read_due_lagging",
                                            read_due_lagging_sql.c_str()};

/// The limit is on what is walked, and not on what is found: whole partitions
/// may be held. The first row tells the id of the last one walked, or nothing
/// at the partition's end. Blocked rows are included if what blocked them has
/// gone without releasing them. On Citus `blocker_of` queries other servers, so
/// the row's own shard is searched first.
inline const std::string sweep_sql = fmt::format(
    R"(
with walked as materialized (
  select /*plain*/ ctid, /*end*/ * from postrider.delivery d
  where d.partition = $1::int2
    and d.id > greatest($2::int8 /*plain*/,
                        (select postrider.partition_floor($1::int2)) /*end*/)
    /*citus: and d.id <= $4::int8 */ {}
  order by d.id limit $3::int4)
select )" POSTRIDER_NO_DELIVERY R"(,
       case when count(*) = $3::int4 then max(id) end
from walked
union all
(select )" POSTRIDER_DELIVERY_COLUMNS R"(, null
 from walked d
 where d.due_at is null or d.due_at <= now()
    or d.blocked_at is not null and d.state = 'retrying'
       /*citus: and not exists (
         select from postrider.delivery b
         where b.partition = $1::int2 and -b.endpoint = -d.endpoint
           and b.stream = d.stream and b.due_at is not null
           and b.overtaken is null
           and postrider.stream_position(b.stream_order, b.id)
               < postrider.stream_position(d.stream_order, d.id)) */
       and postrider.blocker_of(d.endpoint, d.stream,
                                postrider.stream_position(d.stream_order, d.id)) is null
 order by d.id))",
    committed("d", 5));
inline const pg::statement sweep{"sweep", sweep_sql.c_str()};

/// As `sweep`, by due time, and only while there is a floor. Not for Citus.
inline constexpr pg::statement sweep_retries{"sweep_retries", R"(
with walked as materialized (
  select ctid, * from postrider.delivery d
  where d.due_at > $2::timestamptz and d.due_at < 'infinity'
    and (select postrider.has_floor())
  order by d.due_at fetch first ($3::int4) rows with ties)
select )" POSTRIDER_NO_DELIVERY R"(,
       case when count(*) >= $3::int4 then max(due_at) end
from walked
union all
(select )" POSTRIDER_DELIVERY_COLUMNS R"(, null
 from walked d
 where d.partition = any($1::int2[])
   and (d.due_at <= now()
        or d.blocked_at is not null
           and postrider.blocker_of(
                 d.endpoint, d.stream,
                 postrider.stream_position(d.stream_order, d.id)) is null)
 order by d.id))"};

inline constexpr pg::statement lowest_floor{
    "lowest_floor", "select postrider.partition_floor(null)"};

inline const std::string start_of_sql = fmt::format(
    R"(
select min(d.id) - 1
from {}
cross join lateral (
  select q.id from postrider.delivery q
  where q.partition = w.partition and q.due_at is null {}
    /*plain*/ and q.id > postrider.partition_floor(w.partition) /*end*/
  order by q.id limit 1) d)",
    citus::per_partition("unnest($1::int2[]) as w(partition)", "w"),
    citus::at_home("q", "w"));
inline const pg::statement start_of{"start_of", start_of_sql.c_str()};

inline constexpr pg::statement end_as_owner{"end_as_owner", R"(
select postrider.end_deliveries($1::int2[], $2::int8[], $3::text[], $4::uuid,
                                $5::int2[]))"};

inline constexpr pg::statement await_commits{
    "await_commits", "select postrider.await_commits()"};

#define POSTRIDER_SELECT_EVENT(headers, payload)                               \
  "select id, type, content_type, " headers "::text, traceparent, " payload    \
  ", erased_at is not null, key, correlation_id, producer, schema_version, "   \
  "ordering_key, occurred_at, kind = 'command', deliveries, "                  \
  "coalesce(last_delivery, 0)"
// The bounds are those of the array.
#define POSTRIDER_FROM_EVENTS                                                  \
  " /*plain*/ from postrider.event "                                           \
  "where id = any($1::uuid[]) and id >= $2::uuid and id <= $3::uuid /*end*/ "  \
  "/*citus: from postrider.events_by_id($1::uuid[], $2::uuid, $3::uuid) */"
// The size of compressed jsonb is only known after decompressing it.
#define POSTRIDER_IF_BULKY                                                     \
  "case when pg_column_size(headers) > 2048 "                                  \
  "or pg_column_compression(headers) is not null then "

inline constexpr pg::statement events{
    .name = "events",
    .sql = POSTRIDER_SELECT_EVENT("headers", "payload") POSTRIDER_FROM_EVENTS,
    .replanned = true};

/// An event with bulky headers has neither them nor its payload, but its tenant
/// in one more column.
inline constexpr pg::statement events_unless_bulky{
    .name = "events_unless_bulky",
    .sql = POSTRIDER_SELECT_EVENT(POSTRIDER_IF_BULKY "null else headers end",
                                  POSTRIDER_IF_BULKY "null else payload end") //
    ", " POSTRIDER_IF_BULKY "tenant end" POSTRIDER_FROM_EVENTS,
    .replanned = true};

inline constexpr pg::statement event_without_payload{
    .name = "event_without_payload",
    .sql = POSTRIDER_SELECT_EVENT("headers", "''::bytea") //
    " from postrider.event where id = $1::uuid",
    .replanned = true};

/// Endpoints for which something is to be done now, whether or not they have
/// traffic: a trial is due, an incident ends, what was held goes out. Tells
/// whether anything is held for them; a suspended one for which nothing is has
/// no need of a trial. The order is random because an endpoint stays due while
/// it has nothing to probe with, and must not crowd out the others. After
/// downtime, an endpoint that would be disabled waits for `record_uptime`.
inline constexpr pg::statement health_due{"health_due", R"(
select w.endpoint, w.partition, w.held
from (
  select h.endpoint, h.partition, h.state, h.retire_at, h.shedding,
         exists (select from postrider.held_deliveries(h.endpoint, 1)) as held
  from postrider.endpoint_health h
  where least(h.trial_at, h.retire_at) <= now() and not h.paused
    and h.partition = any($1::int2[])
    and (h.retire_at is null or h.retire_at > now()
         or h.endpoint <= (select postrider.downtime_excused_upto()))
  order by random() limit $2::int4) w
where w.held or w.state = 'degraded' or w.shedding or w.retire_at <= now()
union all
(select h.endpoint, h.partition, true
 from postrider.endpoint_health h
 where h.releasing and h.partition = any($1::int2[])
 limit $2::int4))"};

inline const std::string endpoint_select = R"(
select k.id, e.public_id, e.tenant, e.version, e.partition,
       e.deleted_at is not null, e.headers::text, e.certificate, e.withdrawn,
       s.kind, s.sealed, postrider.ms_until(s.expires_at),
)" POSTRIDER_HEALTH_COLUMNS R"(, e.health_rules, e.group_id,
       case when e.group_id is not null then array(
         select m.id from postrider.endpoint m
         where m.group_id = e.group_id and m.deleted_at is null) end,
       e.typed_extensions,
)" + endpoint_columns("filter");

/// For the endpoints `k`: one row for each secret, newest first, with the time
/// left to it in milliseconds; or one row without any. Only an endpoint's first
/// row has its settings, which can be large.
inline const std::string endpoint_joins = R"(
left join lateral (
  select *, row_number() over (order by id + 0 desc) as place
  from postrider.endpoint_secret where endpoint = k.id) s on true
left join lateral (
  select * from postrider.endpoint
  where id = k.id and coalesce(s.place, 1) = 1 offset 0) e on true
left join postrider.endpoint_health h on h.endpoint = e.id
)";

inline const std::string endpoints_sql =
    endpoint_select + " from postrider.endpoint k" + endpoint_joins
    + "where k.id = any($1::int8[]) order by k.id, s.place";
inline const pg::statement endpoints{"endpoints", endpoints_sql.c_str()};

inline const std::string endpoints_since_sql =
    endpoint_select
    + " from (select id, version from postrider.endpoint "
      "where version > $1::int8 order by version limit $2::int4) k"
    + endpoint_joins + "order by k.version, s.place";
inline const pg::statement endpoints_since{"endpoints_since",
                                           endpoints_since_sql.c_str()};

inline constexpr pg::statement settings_sizes{"settings_sizes", R"(
select e.id, e.tenant, coalesce(e.group_id, 0),
       coalesce(case when e.group_id is not null then (
                  select sum(m.settings_size) from postrider.endpoint m
                  where m.group_id = e.group_id and m.deleted_at is null) end,
                e.settings_size, 0)::int8
from postrider.endpoint e where e.id = any($1::int8[]))"};

inline constexpr pg::statement settings_sizes_since{"settings_sizes_since", R"(
select id, tenant, coalesce(group_id, 0), coalesce(settings_size, 0)::int8
from postrider.endpoint
where version > $1::int8 order by version limit $2::int4)"};

/// Not the sequence: a number can be given out long before its row is seen.
inline constexpr pg::statement endpoint_version{
    "endpoint_version",
    "select coalesce(max(version), 0) from postrider.endpoint"};

#undef POSTRIDER_DELIVERY_COLUMNS
#undef POSTRIDER_FROM_EVENTS
#undef POSTRIDER_IF_BULKY
#undef POSTRIDER_NO_DELIVERY
#undef POSTRIDER_POSITION

} // namespace postrider::store::statements
