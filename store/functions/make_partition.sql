create or replace function postrider.make_partition(parent text, day date)
returns boolean
language plpgsql set search_path = postrider, pg_temp as $$
declare
  child text := partition_name(parent, day);
  here constant regnamespace := 'postrider';
  start timestamptz := day::timestamp at time zone 'UTC';
  stop timestamptz := (day + 1)::timestamp at time zone 'UTC';
begin
  if parent not in ('event', 'attempt', 'success') then
    raise '% has no time partitions', parent
      using errcode = 'invalid_parameter_value';
  end if;
  /*citus: if not citus_is_coordinator() then
    return (select success and result = 't' from run_command_on_coordinator(
              format('select postrider.make_partition(%L, %L)', parent, day)));
  end if; */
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
  if parent = 'success' then
    -- Statistics on array elements are slow to gather, and no query needs them.
    execute format('alter table %I alter deliveries set statistics 0,
                    alter events set statistics 0,
                    alter durations_ms set statistics 0,
                    alter started_ms_ago set statistics 0', child);
  end if;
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
  if parent = 'attempt' then
    perform make_partition('success', day);
  end if;
  return true;
exception
  -- Made by another while our snapshot is older (repeatable read).
  when duplicate_table then return false;
end $$;
