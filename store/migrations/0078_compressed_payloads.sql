-- Compresses new payloads with LZ4. PostgreSQL does so in rows over about 2 kB,
-- and every reader, older nodes included, still gets the original bytes. A
-- server without LZ4 stores them as before: its other method costs too much CPU.
do $$
declare
  target regclass;
begin
  if not exists (select from pg_catalog.pg_settings
                 where name = 'default_toast_compression'
                   and 'lz4' = any(enumvals)) then
    return;
  end if;
  -- Waits for a partition that is being created. Later ones copy the parent.
  perform pg_advisory_xact_lock(7305452003);
  for target in
    select 'postrider.event'::regclass
    union all
    select c.oid from pg_catalog.pg_inherits i
    join pg_catalog.pg_class c on c.oid = i.inhrelid
    where i.inhparent = 'postrider.event'::regclass
      and c.relname >= postrider.partition_name(
            'event', (now() at time zone 'UTC')::date)
  loop
    execute format('alter table only %s alter payload set storage extended,
                    alter payload set compression lz4', target);
  end loop;
end $$;
