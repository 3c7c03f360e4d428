-- Keeps an application's uid from being another tenant's id, which would send
-- one's messages to the other.
create or replace function postrider.check_application_uid() returns trigger
language plpgsql
set search_path = postrider, pg_temp as $$
declare
  taken text;
begin
  if tg_argv[0] = 'tenant' then
    perform pg_advisory_xact_lock_shared(7305452042);
    select u.uid into taken from application_uid as u
    where u.uid = new.id and u.tenant <> new.id;
  else
    perform pg_advisory_xact_lock(7305452042);
    select t.id into taken from tenant as t
    where t.id = new.uid and t.id <> new.tenant;
  end if;
  if found then
    raise unique_violation using
      message = format('`%s` is the id or Svix uid of another tenant', taken);
  end if;
  return null;
end $$;
