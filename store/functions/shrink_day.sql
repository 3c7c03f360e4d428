-- Removes all events of a day but `kept`, and frees their space at once. The
-- kept ones are held in memory meanwhile.
create or replace function postrider.shrink_day(day date, kept uuid[])
returns void
language plpgsql
set search_path = postrider, pg_temp as $$
declare
  child text := partition_name('event', day);
  saved event[];
begin
  execute format('lock table %I', child);
  -- An assignment would make `saved` a parameter, whose type Citus cannot send.
  select array_agg(e::event) into saved
  from (select * from event where id = any(kept) offset 0) as e;
  execute format('truncate %I', child);
  insert into event select * from unnest(saved);
end $$;
