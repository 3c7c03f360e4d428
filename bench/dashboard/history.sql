-- Adds events and ended deliveries up to the present, at the rate that gives
-- :attempts attempts in five days. It starts at the newest event, or five days
-- ago, so that a reused database gets recent traffic again.
set search_path = postrider;
set jit = off;
set work_mem = '128MB';

create temp table trio as
select (e.id - 1) / 3 as t, e.tenant, s.pattern as type
from endpoint e join subscription s on s.endpoint = e.id
where e.id % 3 = 0 and e.uid like 'hook-%';
create unique index on trio (t);
analyze trio;

create function pg_temp.add_history(start timestamptz, span interval,
                                    events int, base bigint, trios int)
returns void language sql as $$
with timed as (
  select base + 3 * n as first, start + span * (n::float8 / events) as at, n
  from generate_series(0, events - 1) as n
), accepted as materialized (
  -- Twenty trios get 30 % of the events. The rest go to 400 others, which
  -- change every five minutes.
  select first, at, t, tenant, type, 'order-' || first as key,
         (lpad(to_hex((date_part('epoch', at) * 1000)::int8), 12, '0') || '7000'
          || '8' || right(md5(first::text), 15))::uuid as id,
         convert_to(format('{"id":%s,"note":"%s"}', first, repeat('x', 200)),
                    'UTF8') as payload
  from timed join trio on t = case when n % 10 < 3 then n / 10 % 20 else
    (hashint8(floor(date_part('epoch', at) / 300)::int8 * 1000 + n % 570)
     & 2147483647) % trios end
  order by first
), events as (
  insert into event (id, tenant, kind, type, key, content_type, first_delivery,
                     last_delivery, deliveries, payload)
  select id, tenant, 'event', type, key, 'application/json', first, first + 2,
         3, payload
  from accepted
), keys as (
  insert into event_key (tenant, key, event, fingerprint, created_at)
  select tenant, key, id, sha256(payload), at from accepted
), drawn as materialized (
  select id, at, tenant, first + i as delivery, 3 * t + 1 + i as endpoint,
         (hashint8(first + i) & 2147483647) % 1000 as luck
  from accepted, unnest(array[0, 1, 2]) as i
), planned as (
  select *, endpoint / 33 % 5 as cause,
         luck < case when endpoint % 33 = 0 then 800 else 1 end as dead
  from drawn
), tried as materialized (
  select at + number * interval '5 s' as at, delivery, endpoint, id, tenant,
         number, number = last as final, ok, cause,
         case when not ok and cause = 2 then 15000
              else 21 + luck * luck / 8000 end as ms
  from planned,
       lateral (select case when dead and cause = 4 then 0 when dead then 2
                            when luck >= 970 and cause < 4 then 1
                            else 0 end as last) as attempts,
       generate_series(0, last) as number,
       lateral (select number = last and not dead as ok) as result
), attempts as (
  insert into attempt (at, started_at, delivery, endpoint, event, partition,
                       duration_ms, number, sent, final, node, outcome, status,
                       error, reason, response)
  select at, at, delivery, endpoint, id, endpoint % 256, ms, number, true, final,
         'seed', case when ok then 'succeeded' else 'failed' end,
         case when ok then 204 else (array[503, 429, null, null, 400])[cause + 1] end,
         case when ok then null when cause = 2 then 'timeout_response'
              when cause = 3 then 'connect_refused' end,
         case when ok or not final then null
              when cause = 4 then 'rejected' else 'exhausted' end,
         case when not ok and cause not in (2, 3) then '{"error":"failed"}' end
  from tried
), counted as (
  select tenant, endpoint, date_bin('5 min', at, 'epoch') as bin,
         count(*) filter (where ok) as succeeded,
         count(*) filter (where not final) as retried,
         count(*) filter (where final and not ok) as failed,
         count(*) filter (where ms <= 30) as to30,
         count(*) filter (where ms between 31 and 50) as to50,
         count(*) filter (where ms between 51 and 70) as to70,
         count(*) filter (where ms between 71 and 100) as to100,
         count(*) filter (where ms between 101 and 150) as to150,
         count(*) filter (where ms = 15000) as to15000
  from tried group by 1, 2, 3
)
-- The layout of counts is that of core/tally.hpp.
insert into tally as t (tenant, endpoint, at, counts)
select coalesce(tenant, ''), coalesce(endpoint, 0), bin,
       array[sum(succeeded)::int8, sum(retried)::int8, sum(failed)::int8, 0,
             0, 0, 0, 0, 0, 0, 0, 0, sum(to30)::int8, sum(to50)::int8,
             sum(to70)::int8, sum(to100)::int8, sum(to150)::int8,
             0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, sum(to15000)::int8, 0, 0, 0, 0]
from counted group by bin, rollup (tenant, endpoint)
on conflict (tenant, endpoint, at) do update
  set counts = add_counts(t.counts, excluded.counts)
$$;

select count(make_partition(parent, utc_day() - back))
from unnest(array['event', 'attempt']) as parent, generate_series(0, 6) as back;

-- One transaction per hour of history. An event has three deliveries, and a
-- delivery has a little over 1.05 attempts.
select format('select pg_temp.add_history(%L, %L, %s, %s, %s)', start, span,
              events, setval('delivery_id', nextval('delivery_id') + 3 * events)
                      - 3 * events,
              (select count(*) from trio))
from (select now() - interval '15 s' as stop) as present,
     generate_series(greatest(stop - interval '120 h',
                              (select to_timestamp(('x' || left(replace(
                                 id::text, '-', ''), 12))::bit(48)::int8 / 1e3)
                               from event order by id desc limit 1)),
                     stop, '1 h') as start,
     least(stop - start, '1 h') as span,
     cast(ceil(:attempts / 3.15 * date_part('epoch', span) / (120 * 3600))
          as int) as events
where events > 0
\gexec
