-- The row of `delivery_status` for one delivery. The view itself has to search
-- every day and every pack for it, so this repeats its rules.
create or replace function postrider.delivery_status_of(id bigint)
returns table (delivery bigint, event uuid, endpoint bigint, partition smallint,
               state text, reason text, attempts int, due_at timestamptz,
               ended_at timestamptz, delivery_id text, endpoint_id text)
language plpgsql stable strict security definer rows 1
set search_path = postrider, pg_temp
set plan_cache_mode = force_generic_plan
set enable_seqscan = off
set jit = off as $$
begin
  /*citus: return query
    select s.delivery, s.event, s.endpoint, s.partition, s.state, s.reason,
           s.attempts, s.due_at, s.ended_at, s.delivery_id, s.endpoint_id
    from delivery_status_by_block as s
    where s.block = block_of($1) and s.delivery = $1; */
  /*plain*/ return query
    with tried as materialized (
      select * from attempts_of($1, $1) as a where a.final
    ), queued as materialized (
      select * from delivery as d
      where d.partition = any(array(select generate_series(0, 255)::smallint))
        and d.id = $1)
    select $1, s.event, s.endpoint, s.partition, s.state, s.reason,
           greatest(0, s.numbered + s.sent::int - (
             select count(*)::int from tried as u
             where u.number < s.numbered and not u.sent
               and u.outcome <> 'succeeded')),
           s.due_at, s.ended_at,
           delivery_public_id(public_number(s.scheduled_as, $1),
                              public_partition(s.scheduled_as, s.partition),
                              s.event),
           (select endpoint_public_id(e.public_id) from endpoint as e
            where e.id = s.endpoint)
    from (
      select d.event, d.endpoint, d.partition,
             case when d.state = 'retrying' and d.attempts = 0
                       and d.blocked_at is not null
                  then 'queued' else d.state end as state,
             null::text collate "C" as reason, d.attempts as numbered,
             false as sent,
             case when d.blocked_at is null or d.state = 'held'
                  then d.due_at end as due_at,
             null::timestamptz as ended_at, d.scheduled_as
      from queued as d
      union all
      select w.event, w.endpoint, w.partition, 'scheduled', null, 0::smallint,
             false, w.due_at, null, null
      from scheduled_delivery as w where w.id = $1
      union all
      select a.event, a.endpoint, a.partition, a.outcome, a.reason, a.number,
             a.sent, null, a.at,
             (select r.scheduled_as from replayed as r
              where r.event = a.event and r.endpoint = a.endpoint
                and r.delivery = $1)
      from (select * from tried as t order by t.number desc, t.at desc limit 1) as a
      where not exists (select from queued as d where d.partition = a.partition))
      as s; /*end*/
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
set plan_cache_mode = force_generic_plan
set enable_seqscan = off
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
          select d.id from event_facts($2) as v,
            /*citus: event_deliveries($1, $2, v.first_delivery, v.last_delivery) */
            /*plain*/ lateral (
              select a.delivery
              from attempts_of(v.first_delivery, v.last_delivery, $2) as a
              where a.endpoint = $1
              union all
              select q.id from delivery as q
              where q.endpoint = $1 and q.event = $2
                and q.id + 0 between v.first_delivery and v.last_delivery) /*end*/
            as d(id)) as o(id),
         delivery_status_of(o.id) as s
    where o.id <> $3;
end $$;

-- A delivery's final attempts after the one with this number and time.
create or replace function postrider.later_ends(
  home smallint, id bigint, number smallint, at timestamptz)
returns setof smallint
language sql stable rows 1 as $$
  select a.number from postrider.attempt as a
  where a.delivery = $2 and a.final and a.number > $3
    /*plain*/ and postrider.may_follow($2, $4, a.at) /*end*/
    /*citus: and a.at > $4 - interval '2 h' and a.partition = $1 */
$$;
