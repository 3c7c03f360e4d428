create or replace function postrider.delivery_by_id(home smallint, id bigint)
returns setof postrider.delivery
language sql stable rows 1 as $$
  select * from postrider.delivery as d where d.partition = $1 and d.id = $2
$$;

-- An endpoint's first `most` open deliveries from the id `first` on.
create or replace function postrider.open_deliveries(
  endpoint bigint, first bigint, most int) returns setof postrider.delivery
language sql stable as $$
  /*plain*/
  -- Below the floor, only the partial indexes are free of finished deliveries.
  select w.*
  from (select postrider.endpoint_floor($1) offset 0) as f(id)
  cross join lateral (
    -- The two are merged, so a caller that stops early reads few held rows.
    (select (below.d).* from (
       (select d, +d.id as place from postrider.delivery as d
        where d.endpoint + 0 = $1 and d.state = 'retrying'
          and +d.id between $2 and f.id
        order by 2 limit $3)
       union all
       (select d, d.id + 0 from postrider.delivery as d
        where d.endpoint = $1 and d.due_at = 'infinity'
          and d.id + 0 between $2 and f.id
        order by 2 limit $3)) as below
     where f.id > 0 order by below.place limit $3)
    union all
    (select * from postrider.delivery as d
     where d.endpoint = $1 and d.id + 0 >= greatest($2, f.id + 1)
     order by d.id + 0 limit $3)) as w
  limit $3
  /*end*/
  /*citus:
  select * from postrider.delivery as d
  where d.endpoint = $1 and d.id + 0 >= $2 and d.partition = any(homes)
  order by d.id + 0 limit $3 */
$$;

-- An endpoint's first `most` held deliveries.
create or replace function postrider.held_deliveries(endpoint bigint, most int)
returns setof postrider.delivery
language sql stable as $$
  select * from postrider.delivery as d
  where d.endpoint = $1 and d.due_at = 'infinity'
    /*citus: and d.partition = any(homes) */
  order by d.id + 0 limit $2
$$;

-- An endpoint's first `most` retries that are due after a time.
create or replace function postrider.retrying_deliveries(
  endpoint bigint, after timestamptz, most int) returns setof postrider.delivery
language sql stable as $$
  select * from postrider.delivery as d
  where d.endpoint + 0 = $1 and d.state = 'retrying' and d.due_at > $2
    /*citus: and d.partition = any(homes) */
  order by d.due_at limit $3
$$;

-- The oldest open delivery's event, for up to `most` endpoints above `after`.
create or replace function postrider.first_deliveries(after bigint, most int)
returns table (endpoint bigint, event uuid)
language sql stable as $$
  /*plain*/
  with recursive heads as (
    (select d.endpoint, d.event from postrider.delivery as d
     where d.endpoint > $1 order by d.endpoint, d.id + 0 limit 1)
    union all
    select n.* from heads as h cross join lateral (
      select d.endpoint, d.event from postrider.delivery as d
      where d.endpoint > h.endpoint order by d.endpoint, d.id + 0 limit 1) as n)
  select * from heads limit $2
  /*end*/
  /*citus:
  select d.endpoint, min(d.event::text collate "C")::uuid
  from postrider.delivery as d where d.endpoint > $1
  group by d.endpoint order by d.endpoint limit $2 */
$$;

-- As `first_deliveries`, but it passes no finished deliveries below the floor.
-- While there is one, it looks at only the next 20 retries of each endpoint.
create or replace function postrider.oldest_deliveries(after bigint, most int)
returns table (endpoint bigint, event uuid)
language plpgsql stable
set search_path = postrider, pg_temp
set enable_seqscan = off
set enable_bitmapscan = off
set jit = off as $$
#variable_conflict use_column
declare
  floors bigint[] := (current_floor()).ids;
begin
  if floors is null then
    return query select * from first_deliveries(after, most);
    return;
  end if;
  /*plain*/
  return query
    with recursive held(endpoint) as (
      select after
      union all
      select (select d.endpoint from delivery as d
              where d.due_at = 'infinity' and d.endpoint > h.endpoint
              order by d.endpoint limit 1)
      from held as h where h.endpoint is not null
    ), retrying(endpoint) as (
      select after
      union all
      select (select d.endpoint from delivery as d
              where d.state = 'retrying' and d.endpoint + 0 > r.endpoint
              order by d.endpoint + 0 limit 1)
      from retrying as r where r.endpoint is not null
    ), recent as materialized (
      select f.place - 1 as partition, f.id as floor,
             array(select d.endpoint from delivery as d
                   where d.partition = (f.place - 1)::smallint and d.id > f.id
                   order by d.id limit 20) as endpoints
      from unnest(floors) with ordinality as f(id, place)
      where f.id < (select pg_sequence_last_value('delivery_id'))
    ), candidates as (
      (select * from held limit most + 1)
      union (select * from retrying limit most + 1)
      union select unnest(endpoints) from recent
      -- Any endpoint of a partition with more rows may have some.
      union select e.id from endpoint as e
            where e.partition = any(array(select partition::smallint from recent
                                          where cardinality(endpoints) = 20))
    )
    select c.endpoint, oldest.event
    from (select * from candidates where endpoint > after order by 1) as c
    cross join lateral (
      select w.event
      from (select id, event from held_deliveries(c.endpoint, 1)
            union all
            select id, event from retrying_deliveries(c.endpoint, '-infinity', 20)
            union all
            (select d.id, d.event from delivery as d
             where d.endpoint = c.endpoint
               and d.id + 0 > (select floors[e.partition + 1] from endpoint as e
                               where e.id = c.endpoint)
             order by d.id + 0 limit 1)) as w
      order by w.id limit 1) as oldest
    order by c.endpoint limit most;
  /*end*/
end $$;

-- The `dlv_…` id of core/public_id.cpp. The view delivery_status repeats this
-- expression, because its readers may not execute our functions.
create or replace function postrider.delivery_public_id(
  delivery bigint, partition int, event uuid) returns text
language sql immutable strict parallel safe as $$
  select 'dlv_' || string_agg(
           substr('0123456789abcdefghjkmnpqrstvwxyz',
                  substring(bits, i, 5)::int + 1, 1), '' order by i)
  from bitcat(b'00' || delivery::bit(48) || partition::bit(16),
              ('x' || right(replace(event::text, '-', ''), 16))::bit(64)) as bits,
       generate_series(1, 126, 5) as i
$$;

-- The statistics of `delivery` and two of its indexes. citus/ replaces it.
create or replace function postrider.queue_estimates(
  out open bigint, out due bigint, out held bigint)
language sql as $$
  select greatest(pg_stat_get_live_tuples('postrider.delivery'::regclass), 0),
         greatest(due.reltuples, 0)::int8, greatest(held.reltuples, 0)::int8
  from pg_class as due, pg_class as held
  where due.oid = 'postrider.delivery_due'::regclass
    and held.oid = 'postrider.delivery_held'::regclass
$$;
