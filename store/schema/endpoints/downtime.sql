-- The current row of `uptime`, or nulls if there is none.
create or replace function postrider.latest_uptime() returns postrider.uptime
language plpgsql stable
set enable_seqscan = off
set enable_bitmapscan = off
set enable_sort = off as $$
declare
  latest postrider.uptime;
begin
  select * into latest from postrider.uptime as u order by u.step desc limit 1;
  return latest;
end $$;

-- A longer time without a call of `record_uptime` is downtime.
create or replace function postrider.shortest_downtime() returns interval
language sql immutable parallel safe as $$ select interval '10 s' $$;

-- The highest endpoint id whose `retire_at` allows for all downtime so far.
create or replace function postrider.downtime_excused_upto() returns bigint
language sql stable as $$
  select case when u.seen_at < now() - postrider.shortest_downtime() then 0
              else coalesce(u.excused_upto, 9223372036854775807) end
  from postrider.latest_uptime() as u
$$;

-- Delivering nodes call this every few seconds. After a time in which none did,
-- it postpones the disabling of suspended endpoints by that time, for
-- `chunk_size` of them in each call. It writes nothing while no endpoint is
-- degraded or suspended.
create or replace function postrider.record_uptime(node uuid, chunk_size int)
returns void
language plpgsql
set search_path = postrider, pg_temp
set lock_timeout = '100ms' as $$
#variable_conflict use_variable
declare
  latest uptime;
  chunk bigint[];
begin
  if not exists (select from endpoint_health as h
                 where h.state in ('degraded', 'suspended'))
     or not pg_try_advisory_xact_lock(7305452119) then
    return;
  end if;
  -- A crash that loses this write is downtime too.
  perform set_config('synchronous_commit', 'off', true);
  latest := latest_uptime();
  -- The time between two runs of `postrider process` is no downtime.
  if latest.seen_at < now() - shortest_downtime()
     and not exists (select from node as n where n.id = node and n.processor) then
    -- An earlier downtime is finished first.
    if latest.excused_upto is null then
      latest.down_from := latest.seen_at;
      latest.down_until := now();
      latest.excused_upto := 0;
      latest.seen_at := now();
    end if;
  else
    latest.seen_at := now();
  end if;

  if latest.excused_upto is not null then
    chunk := array(
      select h.endpoint from endpoint_health as h
      where h.state in ('degraded', 'suspended')
        and h.endpoint > latest.excused_upto
        and h.suspended_since < latest.down_until - shortest_downtime()
        -- Extreme values would overflow.
        and coalesce(h.retire_at, now()) < '9999-01-01Z'
        and h.excused < interval '1000 years'
      order by h.endpoint limit chunk_size);
    begin
      -- In the same order as every other change of health.
      perform from endpoint as e where e.id = any(chunk) for no key update;
      update endpoint_health as h
      set excused = h.excused + (latest.down_until
                                 - greatest(latest.down_from, h.suspended_since)),
          retire_at = h.retire_at + (latest.down_until
                                     - greatest(latest.down_from, h.suspended_since)),
          revision = nextval('endpoint_health_revision')
      where h.endpoint = any(chunk) and h.suspended_since < latest.down_until;
      latest.excused_upto := chunk[chunk_size];
    exception when lock_not_available then
      null; -- The next call tries again.
    end;
  end if;

  delete from uptime as u where u.step = latest.step;
  insert into uptime
  values (coalesce(latest.step, 0) + 1, latest.seen_at, latest.down_from,
          latest.down_until, latest.excused_upto);
end $$;
