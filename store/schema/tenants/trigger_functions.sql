create or replace function postrider.tenant_created() returns trigger
language plpgsql set search_path = postrider, pg_temp as $$
declare
  has_keys boolean := exists (select 1 from event_key where tenant = new.id);
  unaudited_event uuid;
begin
  -- Events can outlive the audit entries that name their tenant. A plan for
  -- this value locks only the days before the first entry.
  execute 'select id from event where id < $1 order by id limit 1'
  into unaudited_event
  using uuid_at((select coalesce(min(at), now()) from audit_log));
  if exists (select from audit_log where tenant = new.id)
     or exists (select from endpoint where tenant = new.id)
     or has_keys
     or exists (select from kept_answer where caller = new.id)
     or exists (select from operation where tenant = new.id)
     or unaudited_event is not null then
    perform detach_deleted_tenant(new.id, new.created_at);
  end if;
  return null;
end $$;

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

create or replace function postrider.api_key_changed() returns trigger
language plpgsql set search_path = postrider, pg_temp as $$
begin
  update postrider.api_key_generation set generation = generation + 1;
  return null;
end $$;
