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
    where s.block = block_of($1) and s.delivery = $1;
end $$;

-- An event's open and ended deliveries to one endpoint, with ids from `first` to
-- `last`. One that was retried through the API can appear more than once.
create or replace function postrider.event_deliveries(
  endpoint bigint, event uuid, first bigint, last bigint) returns setof bigint
language sql stable rows 1 as $$
  select d.delivery from postrider.attempt as d
  where d.endpoint = $1 and d.final and d.delivery between $3 and $4
    and d.event = $2
    /*citus: and d.partition = any(homes) */
  union all
  select d.deliveries[array_position(d.events, $2)] from postrider.success as d
  where d.endpoint = $1 and $2 = any(d.events)
    and d.block between postrider.block_of($3) and postrider.block_of($4)
    /*citus: and d.partition = any(homes) */
  union all
  select d.id from postrider.delivery as d
  where d.endpoint = $1 and d.id + 0 between $3 and $4 and d.event = $2
    /*citus: and d.partition = any(homes) */
$$;

-- An event's deliveries to an endpoint other than `id`: the original and the
-- latest 20 that were created later, by a replay or when it became due.
create or replace function postrider.other_deliveries(
  endpoint bigint, event uuid, id bigint)
returns table (delivery bigint, delivery_id text, state text, is_open boolean)
language plpgsql stable rows 2
set search_path = postrider, pg_temp
set jit = off as $$
declare
  ids bigint[];
begin
  select array(select r.delivery from replayed as r
               where r.event = $2 and r.endpoint = $1
               order by r.delivery desc limit 20) into ids;
  return query
    select s.delivery, s.delivery_id, s.state, s.ended_at is null
    from (select unnest(ids)
          union
          select d.id from event_by_id($2) as v,
            event_deliveries($1, $2, v.first_delivery, v.last_delivery) as d(id))
           as o(id),
         delivery_status_of(o.id) as s
    where o.id <> $3;
end $$;

-- A delivery's final attempts after the one with this number and time. The bound
-- on the time skips earlier days, and allows for a clock that was set back.
create or replace function postrider.later_ends(
  home smallint, id bigint, number smallint, at timestamptz)
returns setof smallint
language sql stable rows 1 as $$
  select a.number from postrider.attempt as a
  where a.delivery = $2 and a.final and a.number > $3
    and a.at > $4 - interval '2 h'
    /*citus: and a.partition = $1 */
$$;
