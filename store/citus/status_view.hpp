#pragma once

namespace postrider::store::citus {

/// `delivery_status` on Citus. Runs with `functions_sql`. Every branch is
/// distributed by `partition`, so a query's conditions reach the shards. The
/// public ids are spelled out digit by digit, because Citus 13.2 crashes on the
/// subqueries that the plain view uses for them.
inline constexpr const char* status_view_sql = R"sql(
do $view$
declare
  base32 constant text := (
    select string_agg(format(
             $$substr('0123456789abcdefghjkmnpqrstvwxyz',
                      substring(%%1$s, %s, 5)::int + 1, 1)$$, i), ' || ' order by i)
    from generate_series(1, 126, 5) as i);
begin
  execute format($definition$
create or replace view postrider.delivery_status_by_block as
with e as materialized (select id, public_id from postrider.endpoint)
select s.delivery, s.event, s.endpoint, s.partition, s.state, s.reason,
       greatest(s.attempts, 0) as attempts, s.due_at, s.ended_at,
       'dlv_' || %s as delivery_id, 'ep_' || %s as endpoint_id, s.block
from (
  select e.public_id, d.id as delivery, d.event, d.endpoint, d.partition,
         case when d.state = 'retrying' and d.attempts = 0
                   and d.blocked_at is not null
              then 'queued' else d.state end as state,
         null::text collate "C" as reason,
         d.attempts - case when d.attempts <= 0 then 0 else (
           select count(*)::int from postrider.attempt as u
           where u.partition = d.partition and u.delivery = d.id
             and u.number < d.attempts and not u.sent and u.final
             and u.outcome <> 'succeeded') end as attempts,
         case when d.blocked_at is null or d.state = 'held'
              then d.due_at end as due_at,
         null::timestamptz as ended_at, d.scheduled_as, d.id >> 12 as block
  from postrider.delivery as d join e on e.id = d.endpoint
  union all
  select e.public_id, w.id, w.event, w.endpoint, shard.id, 'scheduled', null, 0, w.due_at,
         null, null, w.id >> 12
  from (select * from postrider.scheduled_delivery) as w
  join postrider.shard_partition as shard on shard.id = w.partition
  join e on e.id = w.endpoint
  union all
  select e.public_id, a.delivery, a.event, a.endpoint, a.partition, a.outcome, a.reason,
         a.number + a.sent::int - case when a.number <= 0 then 0 else (
           select count(*)::int from postrider.attempt as u
           where u.partition = a.partition and u.delivery = a.delivery
             and u.number < a.number and not u.sent and u.final
             and u.outcome <> 'succeeded') end,
         null, a.at,
         (select r.scheduled_as from postrider.replayed as r
          where r.event = a.event and r.endpoint = a.endpoint
            and r.delivery = a.delivery),
         a.delivery >> 12
  from postrider.attempt as a join e on e.id = a.endpoint
  where a.final
    and not exists (select from postrider.attempt as l
                    where l.partition = a.partition and l.delivery = a.delivery
                      and l.final and (l.number, l.at) > (a.number, a.at))
    and not exists (select from postrider.delivery as d
                    where d.partition = a.partition and d.id = a.delivery)
  union all
  select e.public_id, p.delivery, p.event, s.endpoint, s.partition, 'succeeded',
         null, 1, null, s.at,
         (select r.scheduled_as from postrider.replayed as r
          where r.event = p.event and r.endpoint = s.endpoint
            and r.delivery = p.delivery),
         s.block
  from postrider.success as s join e on e.id = s.endpoint,
       unnest(s.deliveries, s.events) as p(delivery, event)) as s
  $definition$,
  format(base32, $$b'00' || coalesce(s.scheduled_as / 256, s.delivery)::bit(48)
    || coalesce(s.scheduled_as % 256, s.partition)::bit(16)
    || ('x' || right(replace(s.event::text, '-', ''), 16))::bit(64)$$),
  format(base32, $$b'00' || ('x' || replace(s.public_id::text, '-', ''))::bit(128)$$));
end $view$;
create or replace view postrider.delivery_status as
select delivery, event, endpoint, partition, state, reason, attempts, due_at,
       ended_at, delivery_id, endpoint_id
from postrider.delivery_status_by_block;
)sql";

} // namespace postrider::store::citus
