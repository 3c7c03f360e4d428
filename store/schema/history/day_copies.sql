-- Retention reduces an expired day to the events that are still needed by
-- filling `copy_of_event_YYYYMMDD` and putting that table in the day's place
-- (store/maintenance/day_copy.hpp). Compaction does the same with all events.
-- Citus cannot, because it takes triggers.

-- Whether logical replication would send this schema's new tables. A subscriber
-- stops at a change to a table that it does not have.
create or replace function postrider.replicates_new_tables() returns boolean
language sql stable as $$
  select exists (select from pg_catalog.pg_publication where puballtables)
      or exists (select from pg_catalog.pg_publication_namespace
                 where pnnspid = 'postrider'::regnamespace)
$$;

-- A sealed copy must not change, because subscribers would be sent the change.
-- Under such a publication a copy is unlogged until it is complete.
create or replace function postrider.is_sealed(copy regclass) returns boolean
language sql stable as $$
  select relpersistence = 'p' and postrider.replicates_new_tables()
  from pg_catalog.pg_class where oid = $1
$$;

-- Repeats in the copy what happens to its day, so that an erasure is complete
-- when it commits, whichever release made it. Drops the copy if it cannot.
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

-- Gives `copy` the owner and the privileges of `original`.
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

-- Creates the day's copy, unless there is one that can be continued.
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

-- Names the copy's state, or is null if there is no copy or no attached day. The
-- part before the space changes if rows may have been lost, as an unlogged
-- table's are in a crash. The rest is the comment, which each chunk changes.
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

-- Drops the day and attaches its copy instead, if that is still in `state`.
-- Reads no row, because every user of `event` waits until the commit.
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
