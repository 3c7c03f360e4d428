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

create or replace function postrider.replicates_new_tables() returns boolean
language sql stable as $$
  select exists (select from pg_catalog.pg_publication where puballtables)
      or exists (select from pg_catalog.pg_publication_namespace
                 where pnnspid = 'postrider'::regnamespace)
$$;

create or replace function postrider.is_sealed(copy regclass) returns boolean
language sql stable as $$
  select relpersistence = 'p' and postrider.replicates_new_tables()
  from pg_catalog.pg_class where oid = $1
$$;

create or replace function postrider.update_day_copy() returns trigger
language plpgsql set search_path = postrider, pg_temp as $$
declare
  copy constant text := 'copy_of_' || tg_table_name;
  affected boolean := true;
begin
  begin
    -- Waits for a chunk that may have read the row before this change.
    execute format('lock table %I in row exclusive mode', copy);
  exception when undefined_table then
    return null;
  end;
  if tg_op in ('UPDATE', 'DELETE') then
    execute format('select exists (select from %I where id = $1)', copy)
    into affected using old.id;
  end if;
  if not affected then
    return null;
  end if;
  if tg_op = 'TRUNCATE' or is_sealed(copy::regclass) then
    execute format('drop table %I', copy);
    return null;
  end if;
  if tg_op <> 'INSERT' then
    execute format('delete from %I where id = $1', copy) using old.id;
  end if;
  if tg_op <> 'DELETE' then
    execute format('insert into %I select ($1).*', copy) using new;
  end if;
  return null;
end $$;

create or replace function postrider.copy_privileges(
  original regclass, copy regclass) returns void
language plpgsql set search_path = postrider, pg_temp as $$
declare
  command text;
begin
  for command in
    select format('alter table %s owner to %s', copy, relowner::regrole)
    from pg_class where oid = original
    union all
    select format('grant %s on %s to %s %s', a.privilege_type, copy,
                  case when a.grantee = 0 then 'public'
                       else a.grantee::regrole::text end,
                  case when a.is_grantable then 'with grant option' end)
    from pg_class as c, aclexplode(c.relacl) as a where c.oid = original
  loop
    execute command;
  end loop;
end $$;

create or replace function postrider.begin_day_copy(day date) returns void
language plpgsql set search_path = postrider, pg_temp as $$
declare
  child constant text := partition_name('event', day);
  copy constant text := 'copy_of_' || child;
begin
  -- Waits for the day's writers, and for another node that is here.
  execute format('lock table %I in share row exclusive mode', child);
  if exists (select from pg_trigger
             where tgrelid = child::regclass and tgname = 'update_day_copy')
     -- A migration may have added a column or an index since.
     and (select count(*) = 2 and count(distinct (columns, indexes)) = 1
          from pg_class as c,
               lateral (select count(*) from pg_attribute
                        where attrelid = c.oid and not attisdropped) as a(columns),
               lateral (select count(*) from pg_index
                        where indrelid = c.oid) as i(indexes)
          where c.oid in (child::regclass, to_regclass(copy))) then
    return;
  end if;
  execute format('drop table if exists %I', copy);
  -- The constraint spares the scan when it is attached. An autovacuum worker
  -- would be in the way of each chunk.
  execute format(
    'create %s table %I (like %I including all,
                         constraint within_day check (id >= %L and id < %L))
     with (autovacuum_enabled = false,
           autovacuum_vacuum_insert_threshold = -1,
           toast.autovacuum_vacuum_insert_threshold = -1)',
    case when replicates_new_tables() then 'unlogged' end, copy, child,
    uuid_at(day::timestamp at time zone 'UTC'),
    uuid_at((day + 1)::timestamp at time zone 'UTC'));
  perform copy_privileges(child::regclass, copy::regclass);
  execute format(
    'create or replace trigger update_day_copy
       after insert or update or delete on %1$I
       for each row execute function update_day_copy();
     create or replace trigger drop_day_copy after truncate on %1$I
       execute function update_day_copy()', child);
end $$;

create or replace function postrider.day_copy_state(day date) returns text
language sql stable set search_path = postrider, pg_temp as $$
  select format('%s/%s/%s/%s %s', c.oid, i.inhrelid, pg_backend_pid(),
                epoch_ms(pg_postmaster_start_time()),
                obj_description(c.oid, 'pg_class'))
  from pg_class as c, pg_inherits as i
  where c.oid = to_regclass('copy_of_' || partition_name('event', day))
    and i.inhrelid = to_regclass(partition_name('event', day))
    and not i.inhdetachpending
$$;

create or replace function postrider.swap_day_copy(
  day date, state text, remark text) returns boolean
language plpgsql set search_path = postrider, pg_temp as $$
declare
  child constant text := partition_name('event', day);
  copy constant text := 'copy_of_' || child;
begin
  lock table only event;
  if to_regclass(copy) is null then
    return false;
  end if;
  execute format('lock table %I, %I', child, copy);
  if day_copy_state(day) is distinct from state then
    return false;
  end if;
  perform copy_privileges(child::regclass, copy::regclass);
  execute format(
    'drop table %1$I;
     alter table %2$I rename to %1$I;
     alter index if exists %3$I rename to %4$I;
     alter table event attach partition %1$I for values from (%5$L) to (%6$L);
     alter table %1$I drop constraint within_day, reset (autovacuum_enabled);
     comment on table %1$I is %7$L',
    child, copy, copy || '_pkey', child || '_pkey',
    uuid_at(day::timestamp at time zone 'UTC'),
    uuid_at((day + 1)::timestamp at time zone 'UTC'), remark);
  return true;
end $$;

-- Days that already have attempts stay without the index.
do $$
begin
  -- The coordinator does not know which days are empty.
  /*citus: return; */
  perform postrider.index_letters(c.relname)
  from pg_inherits as i join pg_class as c on c.oid = i.inhrelid
  where i.inhparent = 'postrider.attempt'::regclass
    and c.relname between postrider.partition_name('attempt', postrider.utc_day())
                      and postrider.partition_name('attempt', postrider.utc_day() + 31)
    and pg_relation_size(c.oid) = 0;
end $$;

revoke execute on all functions in schema postrider from public;
