create or replace function postrider.webhook_source_changed() returns trigger
language plpgsql set search_path = postrider, pg_temp as $$
begin
  -- The lock makes versions commit in order, so a node that reads those above
  -- its last one misses none.
  perform pg_advisory_xact_lock(7305452060);
  new.version := nextval('webhook_source_version');
  if new.tenant is null or new.secrets is null then
    new.secrets := null;
    new.previous_until := null;
    new.settings := '{}';
    new.managed := false;
    delete from webhook_rejection where source = new.id;
  end if;
  return new;
end $$;
