-- Makes the deliveries that are created from now on have sequence numbers above
-- `last`, by skipping ids. It blocks no producer.
create or replace function postrider.raise_sequence(last bigint) returns void
language plpgsql set search_path = postrider, pg_temp as $$
declare
  -- `setval` would move the sequence back if producers passed the target between
  -- the check and the call. So a target this near is reached by drawing ids.
  margin constant int := 2000000;
  target bigint;
begin
  perform pg_advisory_xact_lock(7305452109);
  target := last - (select max(h.sequence_offset) from history as h);
  perform setval('delivery_id', target)
  where target - margin > coalesce(pg_sequence_last_value('delivery_id'), 0);
  while coalesce(pg_sequence_last_value('delivery_id'), 0) < target loop
    perform max(nextval('delivery_id')) from generate_series(1, least(
      10000, target - coalesce(pg_sequence_last_value('delivery_id'), 0)));
  end loop;
end $$;
