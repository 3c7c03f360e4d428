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

revoke execute on all functions in schema postrider from public;
