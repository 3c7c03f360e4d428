-- Release 0.1.0 would take packed successes for missing deliveries, so it must
-- not start while there are any. Before it does any work, it sends the statement
-- below, which no later release sends. It exits on this SQLSTATE, and prints only
-- the first line of the error.
create or replace function postrider.refuse_release_without_packs() returns void
language plpgsql
set search_path = postrider, pg_temp as $$
begin
  if current_query() is distinct from 'select postrider.make_partitions($1::int)'
  then
    return;
  end if;
  if exists (select from success) then
    raise 'postrider 0.1.0 cannot run on this database: it has packed successes, '
          'which 0.1.0 would report as missing. Run a newer release, or unpack '
          'them: see "Rolling back" in its docs/upgrading.md'
      using errcode = 'insufficient_privilege';
  end if;
end $$;
