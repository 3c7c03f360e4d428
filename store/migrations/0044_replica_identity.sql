-- A publication rejects updates and deletes on a table without a replica
-- identity. `attempt` is the only table without a primary key. FULL costs
-- inserts nothing; only erasure and purging change its rows.
do $$
declare
  child regclass;
begin
  -- Waits for a partition that is being created.
  perform pg_advisory_xact_lock(7305452003);
  alter table postrider.attempt replica identity full;
  for child in select inhrelid from pg_inherits
               where inhparent = 'postrider.attempt'::regclass loop
    execute format('alter table %s replica identity full', child);
  end loop;
end $$;

create or replace function postrider.make_partition(parent text, day date)
returns boolean
language plpgsql set search_path = postrider, pg_temp as $$
declare
  child text := partition_name(parent, day);
  here constant regnamespace := 'postrider';
  start timestamptz := day::timestamp at time zone 'UTC';
  stop timestamptz := (day + 1)::timestamp at time zone 'UTC';
begin
  if parent not in ('event', 'attempt') then
    raise '% has no time partitions', parent
      using errcode = 'invalid_parameter_value';
  end if;
  -- Two makers of one day take turns; the second finds it.
  perform pg_advisory_xact_lock(7305452003);
  if exists (select from pg_class
             where relname = child and relnamespace = here) then
    return false;
  end if;
  -- Nothing is ever updated or deleted here and the whole is dropped before
  -- its ids grow old, so vacuuming after inserts would be wasted reading.
  execute format(
    'create table %I (like %I including all) with (
       autovacuum_vacuum_insert_threshold = -1,
       toast.autovacuum_vacuum_insert_threshold = -1)', child, parent);
  if parent = 'event' then
    execute format('alter table %I attach partition %I
                    for values from (%L) to (%L)',
                   parent, child, uuid_at(start), uuid_at(stop));
  else
    -- Attempts have no primary key, and a partition does not inherit this.
    execute format('alter table %I replica identity full', child);
    execute format('alter table %I attach partition %I
                    for values from (%L) to (%L)',
                   parent, child, start, stop);
  end if;
  return true;
exception
  -- Made by another while our snapshot is older (repeatable read).
  when duplicate_table then return false;
end $$;
