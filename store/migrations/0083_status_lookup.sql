-- `delivery_status` with the block of each delivery, by which packs are indexed.
-- Citus has its own definition of both views.
/*plain*/
create or replace view postrider.delivery_status_by_block as
select s.delivery, s.event, s.endpoint, s.partition, s.state, s.reason,
       greatest(s.number + s.sent::int - case when s.number <= 0 then 0 else (
         select count(*)::int from postrider.attempt as u
         where u.delivery = s.delivery and u.number < s.number and not u.sent
           and u.final and u.outcome <> 'succeeded') end, 0) as attempts,
       s.due_at, s.ended_at,
       (select 'dlv_' || string_agg(substr(
                 alphabet, substring(bits, i, 5)::int + 1, 1), '' order by i)
        from bitcat(b'00' || coalesce(s.scheduled_as / 256, s.delivery)::bit(48)
                      || coalesce(s.scheduled_as % 256, s.partition)::bit(16),
                    ('x' || right(replace(s.event::text, '-', ''), 16))::bit(64))
               as bits,
             generate_series(1, 126, 5) as i) as delivery_id,
       (select 'ep_' || string_agg(substr(
                 alphabet, substring(bits, i, 5)::int + 1, 1), '' order by i)
        from postrider.endpoint as e,
             bitcat(b'00', ('x' || replace(e.public_id::text, '-', ''))::bit(128))
               as bits,
             generate_series(1, 126, 5) as i
        where e.id = s.endpoint) as endpoint_id,
       s.block
from (
  select d.id as delivery, d.event, d.endpoint, d.partition,
         case when d.state = 'retrying' and d.attempts = 0
                   and d.blocked_at is not null
              then 'queued' else d.state end as state,
         null::text collate "C" as reason, d.attempts as number, false as sent,
         case when d.blocked_at is null or d.state = 'held'
              then d.due_at end as due_at,
         null::timestamptz as ended_at, d.scheduled_as, d.id >> 12 as block
  from postrider.delivery as d
  union all
  select w.id, w.event, w.endpoint, w.partition, 'scheduled', null, 0::smallint,
         false, w.due_at, null, null, w.id >> 12
  from postrider.scheduled_delivery as w
  union all
  select a.delivery, a.event, a.endpoint, a.partition, a.outcome, a.reason,
         a.number, a.sent, null, a.at,
         (select r.scheduled_as from postrider.replayed as r
          where r.event = a.event and r.endpoint = a.endpoint
            and r.delivery = a.delivery),
         a.delivery >> 12
  from (select distinct on (delivery) * from postrider.attempt
        where final order by delivery, number desc, at desc) as a
  where not exists (select from postrider.delivery as d
                    where d.partition = a.partition and d.id = a.delivery)
  union all
  select p.delivery, p.event, k.endpoint, k.partition, 'succeeded', null,
         0::smallint, true, null, k.at,
         (select r.scheduled_as from postrider.replayed as r
          where r.event = p.event and r.endpoint = k.endpoint
            and r.delivery = p.delivery),
         k.block
  from postrider.success as k,
       lateral (select unnest(k.deliveries) as delivery,
                       unnest(k.events) as event) as p) as s,
  (values ('0123456789abcdefghjkmnpqrstvwxyz')) as base32(alphabet);

create or replace view postrider.delivery_status as
select delivery, event, endpoint, partition, state, reason, attempts, due_at,
       ended_at, delivery_id, endpoint_id
from postrider.delivery_status_by_block;
/*end*/

-- The row of `delivery_status` for one delivery. The view itself has to search
-- every pack for it: packs are indexed by block, and PostgreSQL cannot derive a
-- condition on the block from one on the delivery.
create or replace function postrider.delivery_status_of(id bigint)
returns table (delivery bigint, event uuid, endpoint bigint, partition smallint,
               state text, reason text, attempts int, due_at timestamptz,
               ended_at timestamptz, delivery_id text, endpoint_id text)
language plpgsql stable strict security definer rows 1
set search_path = postrider, pg_temp
set jit = off as $$
begin
  return query
    select s.delivery, s.event, s.endpoint, s.partition, s.state, s.reason,
           s.attempts, s.due_at, s.ended_at, s.delivery_id, s.endpoint_id
    from delivery_status_by_block as s
    where s.block = $1 >> 12 and s.delivery = $1;
end $$;

revoke execute on all functions in schema postrider from public;
