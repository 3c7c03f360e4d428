create or replace function postrider.failure(status smallint, error text, reason text)
returns text
language sql immutable parallel safe as $$
  select case
    when status between 300 and 399 then 'redirect_refused'
    when status = 410 then 'gone_410'
    when status = 429 then 'http_429'
    when status between 400 and 499 then 'http_4xx'
    when status >= 500 then 'http_5xx'
    else coalesce(error, reason, 'internal')
  end
$$;

-- Erases the responses to these deliveries, which may quote their payload. The
-- other deliveries of a batch have copies, found by the request's times.
create or replace function postrider.erase_responses(deliveries bigint[])
returns void
language plpgsql
set search_path = postrider, pg_temp
set enable_seqscan = off
set jit = off as $$
declare
  one record;
  tolerance interval;
begin
  for one in
    select a.* from attempt as a
    where a.delivery = any(deliveries) and a.response is not null
  loop
    -- A batch's outcomes can be recorded by two statements, whose clocks differ.
    -- An endpoint that has changed may have had batches then.
    select case when e.batch is null
                     and (e.version = one.endpoint_version
                          or e.updated_at = e.created_at)
                then interval '0' else interval '1 s' end
    into tolerance from endpoint as e where e.id = one.endpoint;
    update attempt as a set response = null
    where a.endpoint = one.endpoint and a.outcome <> 'succeeded'
      and a.at between one.at - interval '10 s' and one.at + interval '10 s'
      and a.started_at between one.started_at - tolerance
                           and one.started_at + tolerance
      and a.duration_ms = one.duration_ms and a.response = one.response;
  end loop;
  update attempt as a set response = null
  where a.delivery = any(deliveries) and a.response is not null;
end $$;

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
