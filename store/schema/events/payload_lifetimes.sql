-- The lifetime in seconds that the setting `postrider.payload_lifetime` gives
-- to the events of this transaction. Call it only if that is not empty.
create or replace function postrider.session_payload_lifetime() returns int
language plpgsql stable as $$
declare
  given text := btrim(current_setting('postrider.payload_lifetime'), E' \t\r\n');
  seconds numeric;
begin
  if lower(given) in ('delivered', 'until delivered') then
    return 0;
  end if;
  -- A bare number would be read as seconds, and `1M` as a minute.
  if given ~ '[A-Za-z:]' and given !~ '^[0-9. ]+M$' then
    begin
      seconds := ceil(extract(epoch from given::interval));
    exception when data_exception then
      null;
    end;
  end if;
  if (seconds between 1 and 315360000) is not true then
    perform postrider.refuse(
      'postrider.payload_lifetime', format('%L is not valid', left(given, 64)),
      'use ''delivered'', or an interval from 1 second to 3650 days, such as ''7d''');
  end if;
  return seconds;
end $$;

-- Has the stored events of a tenant checked again under its new lifetime.
create or replace function postrider.tenant_lifetime_changed() returns trigger
language plpgsql set search_path = postrider, pg_temp as $$
begin
  -- The update locks the row, so that its rescan cannot begin before the commit.
  insert into payload_rescan as r (tenant, since) values (new.id, new.created_at)
  on conflict (tenant, running) do update set since = least(r.since, excluded.since);
  return null;
end $$;
