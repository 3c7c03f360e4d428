create or replace function postrider.delivery_by_id(home smallint, id bigint)
returns setof postrider.delivery
language sql stable rows 1 as $$
  select * from postrider.delivery as d where d.partition = $1 and d.id = $2
$$;

-- An endpoint's first `most` open deliveries from the id `first` on.
create or replace function postrider.open_deliveries(
  endpoint bigint, first bigint, most int) returns setof postrider.delivery
language sql stable as $$
  select * from postrider.delivery as d
  where d.endpoint = $1 and d.id + 0 >= $2
    /*citus: and d.partition = any(homes) */
  order by d.id + 0 limit $3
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
