create or replace function postrider.ring() returns trigger
language plpgsql as $$
begin
  -- As one for each transaction, however many statements do it.
  notify postrider;
  return null;
end $$;

create or replace function postrider.event_type_stamp() returns trigger
language plpgsql set search_path = postrider, pg_temp as $$
declare
  fresh bigint;
begin
  update event_type_generation set generation = generation + 1
  returning generation into fresh;
  if tg_op in ('DELETE', 'TRUNCATE') then
    return old;
  end if;
  new.version := fresh;
  new.updated_at := now();
  return new;
end $$;
