-- Lets the queued deliveries of an event that this transaction has just ingested
-- pass their endpoints' backlog: each is due now, in a stream of its own. See
-- core/ordering/immediate.hpp. An endpoint that promises an order is left out.
create or replace function postrider.pass_queue(published uuid) returns void
language plpgsql
set search_path = postrider, pg_temp
set plan_cache_mode = force_generic_plan
set enable_seqscan = off
set enable_bitmapscan = off
set jit = off as $$
declare
  homes smallint[] := array(select generate_series(0, 255));
  moment timestamptz := clock_timestamp();
  first bigint;
  last bigint;
  keys bigint[];
begin
  select e.first_delivery, e.last_delivery into first, last
  from event as e where e.id = published;
  select array_agg(d.endpoint) into keys from delivery as d
  where d.partition = any(homes) and d.id between first and last
    and (d.event = published) is true;
  select array_agg(e.id), array_agg(e.partition) into keys, homes
  from endpoint as e
  where e.id = any(keys) and e.ordering <> 'strict'
    and not e.commit_order and not e.stream_sequence;
  if keys is not null then
    update delivery as d set state = 'retrying', due_at = moment, stream = -d.id
    where d.partition = any(homes) and d.id between first and last
      and (d.event = published and d.endpoint = any(keys)
           and d.state = 'queued') is true;
  end if;
end $$;
