create or replace function postrider.partition_name(parent text, day date) returns text
language sql immutable strict parallel safe as $$
  select format('%s_%s', parent, to_char(day, 'YYYYMMDD'))
$$;

-- Lets retention find the dead letters and cancellations of one day of events.
-- `attempt` itself lacks this index, because an upgrade cannot build it on the
-- days that are already filled.
create or replace function postrider.index_letters(attempts text) returns void
language plpgsql set search_path = postrider, pg_temp as $$
begin
  execute format($i$create index if not exists %I on %I (event)
                    where final and outcome <> 'succeeded'$i$,
                 attempts || '_letters', attempts);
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
  if parent = 'attempt' then
    perform index_letters(child);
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

create or replace function postrider.make_partitions(ahead int) returns int
language plpgsql set search_path = postrider, pg_temp as $$
declare
  today date := (now() at time zone 'UTC')::date;
  made int := 0;
  parent text;
  day date;
begin
  perform refuse_release_without_packs();
  if ahead is null or ahead not between 0 and 366 then
    raise 'ahead: % is not between 0 and 366 days', ahead
      using errcode = 'invalid_parameter_value';
  end if;
  foreach parent in array array['event', 'attempt', 'success'] loop
    for shift in -1 .. ahead loop
      day := today + shift;
      if to_regclass(partition_name(parent, day)) is null
         and make_partition(parent, day) then
        made := made + 1;
      end if;
    end loop;
  end loop;
  return made;
end $$;

-- Removes all events of a day but `kept`, and frees their space at once. The
-- kept ones are held in memory meanwhile. Today's nodes call it only on Citus;
-- see day_copies.sql.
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
