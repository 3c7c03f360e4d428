#pragma once

#include "store/pg/pg.hpp"
#include "store/queue/health_rows.hpp"

#include <string>
#include <vector>

// How the health of endpoints and the deliveries of a sick one are changed.
// Each statement finds its rows by the index on (endpoint, id + 0) and touches
// a chunk of them.

namespace postrider::store::statements {

inline std::vector<std::string> health_settings() {
  return {"set enable_seqscan = off", "set enable_bitmapscan = off",
          "set enable_mergejoin = off", "set enable_hashjoin = off",
          "set plan_cache_mode = force_generic_plan"};
}

/// One row, null where nothing was moved.
inline constexpr pg::statement move_health{"move_health", R"(
select postrider.move_health(
  $1::uuid, $2::int8, $3::int8, $4::int8, $5::text, $6::text, $7::text,
  $8::text, $9::int4, $10::int8 * interval '1 ms', $11::bool,
  $12::int8 * interval '1 ms', $13::int8 * interval '1 ms', $14::bool,
  $15::int4, $16::bool))"};

/// The next `move_health` postpones `retire_at` by as much.
inline constexpr pg::statement excuse_suspension{"excuse_suspension", R"(
update postrider.endpoint_health
set excused = greatest(
  excused, (now() - $3::int8 * interval '1 ms') - suspended_since)
where endpoint = $1::int8 and revision = $2::int8
  and isfinite(suspended_since))"};

inline constexpr pg::statement health_of{
    "health_of",
    "select " POSTRIDER_HEALTH_COLUMNS
    " from postrider.endpoint_health h where h.endpoint = $1::int8"};

/// The highest id of the chunk, how many rows it had, how many were changed.
/// Rows that another statement has locked are left: it settles them. Nobody
/// waits here with a lock, so that a batch of outcomes never waits in a circle.
/// Citus cannot skip locked rows across shards, so there it waits and checks
/// again. It takes a transaction id, by which readers know that it is running.
inline constexpr pg::statement hold_chunk{"hold_chunk", R"(
with slice as materialized (
  select d.partition, d.id from postrider.delivery d
  where d.endpoint = $2::int8
    and d.id + 0 > greatest($5::int8 /*plain*/,
                            (select postrider.queue_start($2::int8)) /*end*/)
    and (d.due_at is null or d.due_at <= now())
  order by d.id + 0 limit $6::int4 /*plain*/ for no key update skip locked /*end*/
), changed as (
  update postrider.delivery d set state = 'held', due_at = 'infinity'
  from slice
  where d.partition = any(array[slice.partition]) and d.id = slice.id
    and d.due_at is distinct from 'infinity'
    /*citus: and (d.due_at is null or d.due_at <= now()) */
    and exists (select 1 from postrider.partition p
                where p.id = $3::int2 and p.owner = $1::uuid
                  and p.epoch = $4::int8
                  /*citus: and pg_current_xact_id() is not null */)
  returning 1)
select max(id), count(*)::int4, (select count(*) from changed)::int4 from slice)"};

inline constexpr pg::statement store_bottlenecks{"store_bottlenecks", R"(
with stale as (
  delete from postrider.node_bottleneck where node in (
    select node from postrider.node_bottleneck
    where node <> $1::uuid and sampled_at < now() - interval '1 h'
    for update skip locked))
insert into postrider.node_bottleneck (node, sampled_at, endpoints, causes,
                                       detail_numbers, details)
values ($1::uuid, now(), $2::int8[], $3::text[], $4::int8[], $5::text[])
on conflict (node) do update
  set sampled_at = now(), endpoints = excluded.endpoints,
      causes = excluded.causes, detail_numbers = excluded.detail_numbers,
      details = excluded.details)"};

inline constexpr pg::statement record_uptime{
    "record_uptime", "select postrider.record_uptime($1::uuid, $2::int4)"};

inline constexpr pg::statement rescue_held{"rescue_held",
                                           "select postrider.rescue_held()"};
inline constexpr pg::statement tenant_limits{"tenant_limits", R"(
select id, max_in_flight, rate from postrider.tenant
where max_in_flight is not null or rate is not null)"};

} // namespace postrider::store::statements
