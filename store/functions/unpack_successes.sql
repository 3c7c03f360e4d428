-- Turns the packs of a block into one `attempt` row per delivery, and returns the
-- number of deliveries. With `holding`, only the pack that holds that delivery.
create or replace function postrider.unpack_successes(
  of_block bigint, holding bigint default null)
returns bigint
language sql
set search_path = postrider, pg_temp
set jit = off as $$
  with gone as (
    delete from success
    where block = of_block and (holding is null or holding = any (deliveries))
    returning *
  ), moved as (
    insert into attempt (at, delivery, endpoint, event, duration_ms, partition,
                         number, status, sent, final, outcome, started_at, node,
                         endpoint_version)
    select at, delivery, endpoint, event, duration_ms, partition, 0, status,
           true, true, 'succeeded', at - ms_ago * interval '1 ms', node,
           endpoint_version
    from gone, unnest(deliveries, events, durations_ms, started_ms_ago)
                 as member(delivery, event, duration_ms, ms_ago)
    returning 1)
  select count(*) from moved
$$;
