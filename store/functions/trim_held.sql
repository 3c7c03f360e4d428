create or replace function postrider.trim_held(chunk int) returns int
language plpgsql
set search_path = postrider, pg_temp
set enable_seqscan = off
set enable_bitmapscan = off as $$
declare
  one record;
  surplus bigint;
  ended int := 0;
  many int;
  expired_ids bigint[];
  expired_names text[];
  expired_events uuid[];
  /*citus: homes smallint[]; */
begin
  for one in
    -- A due probe may be in flight: the oldest, or the oldest unattempted.
    select h.endpoint, h.held_max,
           coalesce(h.trial_at <= now(), false) as spares_oldest
    from endpoint_health as h
    where h.intake = 'held' or h.state = 'suspended'
    order by h.endpoint
  loop
    -- Ids that lie close together can't be many rows: nothing is counted then.
    surplus := null;
    /*citus: homes := partitions_of(one.endpoint); */
    if (select max(w.id) - min(w.id) >= one.held_max
        from ((select d.id from delivery as d
               where d.endpoint = one.endpoint and d.due_at = 'infinity'
                 /*citus: and d.partition = any(homes) */
               order by (d.id + 0) limit 1)
              union all
              (select d.id from delivery as d
               where d.endpoint = one.endpoint and d.due_at = 'infinity'
                 /*citus: and d.partition = any(homes) */
               order by (d.id + 0) desc limit 1)) as w) then
      select d.id into surplus from delivery as d
      where d.endpoint = one.endpoint and d.due_at = 'infinity'
        /*citus: and d.partition = any(homes) */
      order by (d.id + 0) desc offset one.held_max limit 1;
    end if;
    with oldest as (
      select d.partition, d.id, d.attempts, d.deadline <= now() as expired
      from delivery as d
      where d.endpoint = one.endpoint and d.due_at = 'infinity'
        /*citus: and d.partition = any(homes) */
      order by (d.id + 0) limit chunk
    ), chosen as (
      -- What somebody has locked is being settled.
      select d.partition, d.id, o.expired
      from oldest as o
      join delivery as d on d.partition = o.partition and d.id = o.id
      where (o.expired or o.id <= surplus) and d.due_at = 'infinity'
        and (not one.spares_oldest
             or o.id not in (select min(id) from oldest group by attempts = 0))
      /*plain*/ for update of d skip locked /*end*/
    ), gone as (
      delete from delivery as d using chosen as c
      where d.partition = c.partition and d.id = c.id and d.due_at = 'infinity'
      returning d.*, c.expired
    ), noted as (
      insert into attempt (delivery, endpoint, event, duration_ms, partition,
                           number, sent, final, outcome, reason, started_at)
      select id, endpoint, event, 0, partition, attempts, false, true,
             case when expired then 'failed' else 'cancelled' end,
             case when expired then 'expired' else 'evicted' end, now()
      from gone
    )
    select count(*), array_agg(id) filter (where expired),
           array_agg(delivery_public_id(
                       coalesce(scheduled_as / 256, id),
                       coalesce(scheduled_as % 256, partition)::int, event))
             filter (where expired),
           array_agg(event) filter (where expired)
    into many, expired_ids, expired_names, expired_events from gone;
    if expired_ids is not null then
      perform tell_exhausted(
        expired_ids, expired_names,
        array_fill(one.endpoint, array[cardinality(expired_ids)]),
        expired_events,
        array_fill('expired'::text, array[cardinality(expired_ids)]));
    end if;
    ended := ended + many;
  end loop;
  return ended;
end $$;
