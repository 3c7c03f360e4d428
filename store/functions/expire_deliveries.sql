-- Ends deliveries that are past their event's `expires_at`, looking at no more
-- than `chunk`, and returns how many. One that a node may be sending is left
-- until any request must have ended; a node never starts one that has expired.
create or replace function postrider.expire_deliveries(chunk int) returns int
language plpgsql
set search_path = postrider, pg_temp
set plan_cache_mode = force_generic_plan
set enable_seqscan = off
set enable_bitmapscan = off
set enable_hashjoin = off
set enable_mergejoin = off
set jit = off as $$
#variable_conflict use_column
declare
  ids bigint[];
  names text[];
  endpoints bigint[];
  events uuid[];
  streams bigint[];
begin
  with overdue as materialized (
    select partition, id /*citus: , endpoint, deadline, state, due_at */
    from delivery
    where expires and deadline <= now() order by deadline limit chunk
  ), idle as materialized (
    select d.partition, d.id, d.due_at
    from /*citus: overdue as d */ /*plain*/ overdue as o
    join delivery as d on d.partition = any(array[o.partition]) and d.id = o.id
    /*end*/
    left join endpoint_health as h on h.endpoint = d.endpoint
    where d.deadline <= now() - interval '90 s'
       or d.state = 'retrying' and d.due_at > now()
       or d.state = 'held' and not h.releasing and not h.resuming
          and (h.paused or h.trial_at is null or h.trial_at > now())
    /*plain*/ for update of d skip locked /*end*/
  ), gone as (
    delete from delivery as d using idle as i
    where d.partition = any(array[i.partition]) and d.id = i.id
      and d.due_at is not distinct from i.due_at
    returning d.*
  ), noted as (
    insert into attempt (delivery, endpoint, event, duration_ms, partition,
                         number, sent, final, outcome, reason, started_at,
                         sequence)
    select id, endpoint, event, 0, partition, attempts, false, true, 'failed',
           'expired', now(), sequence
    from gone
  )
  select array_agg(id),
         array_agg(delivery_public_id(coalesce(scheduled_as / 256, id),
                                      coalesce(scheduled_as % 256, partition)::int,
                                      event)),
         array_agg(endpoint), array_agg(event), array_agg(stream)
  into ids, names, endpoints, events, streams from gone;
  if ids is null then
    return 0;
  end if;

  -- Other deliveries may be blocked behind these.
  perform wake_streams(w.endpoint, w.stream)
  from (select distinct * from unnest(endpoints, streams) as u(endpoint, stream)) as w
  join endpoint as e on e.id = w.endpoint and e.ordering = 'strict';
  perform tell_exhausted(ids, names, endpoints, events,
                         array_fill('expired'::text, array[cardinality(ids)]));
  return cardinality(ids);
end $$;
