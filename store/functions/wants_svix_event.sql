-- Svix's operational events are published only for a pattern that starts with
-- `svix.`, so a subscription to `*` does not turn them on.
create or replace function postrider.wants_svix_event(type text) returns boolean
language plpgsql stable
set search_path = postrider, pg_temp as $$
declare
  patterns text[] := array_remove(patterns_of('svix.' || type), '*');
begin
  return exists (select from subscription as s
                 where s.tenant = 'postrider' and s.pattern = any(patterns));
end $$;
