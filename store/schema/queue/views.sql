-- One row per delivery, from the queue, the schedule, its latest final attempt
-- or its pack. `attempts` counts requests only. `block` lets
-- `delivery_status_of` find a pack by index.
--
-- On Citus every branch is distributed by `partition`, so a query's conditions
-- reach the shards. The public ids use no function of ours, which a reader of
-- the view may not execute, and no subquery over their digits, on which Citus
-- 13.2 crashes. Each 5 bits become a character from `@` to `_`, then a digit.
create view postrider.delivery_status_by_block as
/*citus: with e as materialized (select id, public_id from postrider.endpoint) */
select s.delivery, s.event, s.endpoint, s.partition, s.state, s.reason,
       greatest(s.attempts, 0) as attempts, s.due_at, s.ended_at,
       'dlv_' || translate(convert_from(substr(varbit_send(regexp_replace(
         (b'00' || coalesce(s.scheduled_as / 256, s.delivery)::bit(48)
          || coalesce(s.scheduled_as % 256, s.partition)::bit(16)
          || ('x' || right(replace(s.event::text, '-', ''), 16))::bit(64))::text,
         '.....', e'010\\&', 'g')::varbit), 5), 'UTF8') collate "default",
         '@ABCDEFGHIJKLMNOPQRSTUVWXYZ[' || chr(92) || ']^_',
         '0123456789abcdefghjkmnpqrstvwxyz') as delivery_id,
       /*plain*/ (select /*end*/
       'ep_' || translate(convert_from(substr(varbit_send(regexp_replace(
         (b'00' || ('x' || replace(public_id::text, '-', ''))::bit(128))::text,
         '.....', e'010\\&', 'g')::varbit), 5), 'UTF8') collate "default",
         '@ABCDEFGHIJKLMNOPQRSTUVWXYZ[' || chr(92) || ']^_',
         '0123456789abcdefghjkmnpqrstvwxyz')
       /*plain*/ from postrider.endpoint as e where e.id = s.endpoint) /*end*/
         as endpoint_id,
       s.block
from (
  select d.id as delivery, d.event, d.endpoint, d.partition,
         case when d.state = 'retrying' and d.attempts = 0
                   and d.blocked_at is not null
              then 'queued' else d.state end as state,
         null::text collate "C" as reason,
         d.attempts - case when d.attempts <= 0 then 0 else (
           select count(*)::int from postrider.attempt as u
           where u.delivery = d.id /*citus: and u.partition = d.partition */
             and u.number < d.attempts and not u.sent and u.final
             and u.outcome <> 'succeeded') end as attempts,
         case when d.blocked_at is null or d.state = 'held'
              then d.due_at end as due_at,
         null::timestamptz as ended_at, d.scheduled_as, d.id >> 12 as block
         /*citus: , e.public_id */
  from postrider.delivery as d /*citus: join e on e.id = d.endpoint */
  union all
  select w.id, w.event, w.endpoint, /*plain*/ w.partition /*end*/ /*citus: shard.id */,
         'scheduled', null, 0, w.due_at, null, null, w.id >> 12
         /*citus: , e.public_id */
  from /*citus: (select * from */ postrider.scheduled_delivery /*citus: ) */ as w
  /*citus: join postrider.shard_partition as shard on shard.id = w.partition
           join e on e.id = w.endpoint */
  union all
  select a.delivery, a.event, a.endpoint, a.partition, a.outcome, a.reason,
         a.number + a.sent::int - case when a.number <= 0 then 0 else (
           select count(*)::int from postrider.attempt as u
           where u.delivery = a.delivery /*citus: and u.partition = a.partition */
             and u.number < a.number and not u.sent and u.final
             and u.outcome <> 'succeeded') end,
         null, a.at,
         (select r.scheduled_as from postrider.replayed as r
          where r.event = a.event and r.endpoint = a.endpoint
            and r.delivery = a.delivery),
         a.delivery >> 12 /*citus: , e.public_id */
  from /*plain*/ (select distinct on (delivery) * from postrider.attempt
                  where final order by delivery, number desc, at desc) as a /*end*/
       /*citus: postrider.attempt as a join e on e.id = a.endpoint */
  where not exists (select from postrider.delivery as d
                    where d.partition = a.partition and d.id = a.delivery)
    /*citus: and a.final
    and not exists (select from postrider.attempt as l
                    where l.partition = a.partition and l.delivery = a.delivery
                      and l.final and (l.number, l.at) > (a.number, a.at)) */
  union all
  select p.delivery, p.event, k.endpoint, k.partition, 'succeeded', null, 1,
         null, k.at,
         (select r.scheduled_as from postrider.replayed as r
          where r.event = p.event and r.endpoint = k.endpoint
            and r.delivery = p.delivery),
         k.block /*citus: , e.public_id */
  from postrider.success as k /*citus: join e on e.id = k.endpoint */,
       /*plain*/ lateral (select unnest(k.deliveries), unnest(k.events)) /*end*/
       /*citus: unnest(k.deliveries, k.events) */ as p(delivery, event)) as s;

-- The public form of the view above; see docs/producers.md.
create view postrider.delivery_status as
select delivery, event, endpoint, partition, state, reason, attempts, due_at,
       ended_at, delivery_id, endpoint_id
from postrider.delivery_status_by_block;
