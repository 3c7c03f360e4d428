-- Creates a tenant in the caller's transaction, and returns whether it was
-- missing. See publish.sql for the settings and `collate`.
create or replace function postrider.ensure_tenant(
  tenant text, name text default null) returns boolean
language plpgsql security definer
set search_path = postrider, pg_temp
set standard_conforming_strings = on as $$
declare
  wanted text collate "C" := $1;
  label text collate "default" := coalesce($2, '');
begin
  if wanted is null or wanted !~ '^[A-Za-z0-9_.:-]+$' or length(wanted) > 256
     or wanted in ('.', '..') then
    perform refuse('tenant', format('%L is not a valid id', left(wanted, 64)),
                   'use 1 to 256 characters from A-Z a-z 0-9 _ - . :');
  elsif wanted = 'postrider' then
    perform refuse('tenant', '''postrider'' is reserved for operational events',
                   'choose another id');
  elsif octet_length(label) > 255 then
    perform refuse('name', 'longer than 255 bytes', 'shorten it');
  end if;
  if exists (select from tenant as t where t.id = wanted) then
    return false;
  end if;
  if wanted !~ '^[A-Za-z0-9_-]{1,128}$' and older_node('names') is not null then
    raise object_not_in_prerequisite_state using
      message = 'postrider: tenant: an id with . or : or over 128 characters '
                'cannot be used until every node has been upgraded or stopped';
  end if;
  insert into tenant (id, name) values (wanted, label) on conflict do nothing;
  if not found then
    return false;
  end if;
  -- Nodes could still accept the deleted tenant's API keys.
  if exists (select from tenant_reuse as r
             where r.tenant = wanted and r.cached_until > now()) then
    raise object_in_use using
      message = format('postrider: tenant: %L has just been deleted', wanted),
      hint = 'try again in a new transaction, 6 s after the deletion';
  end if;
  insert into audit_log (actor, name, action, object, tenant, after)
  values ('sql', session_user, 'tenant.created', wanted, wanted,
          jsonb_build_object('name', label));
  return true;
end $$;

create or replace function postrider.detach_deleted_tenant(
  reused text, created timestamptz) returns void
language plpgsql set search_path = postrider, pg_temp as $$
declare
  -- Not a valid id, so no tenant or API key can ever have it.
  former constant text := reused || '~deleted';
begin
  -- Events have no index by tenant, so queries tell them apart by id.
  insert into tenant_reuse (tenant, first_event)
  values (reused, uuid_at(created))
  on conflict (tenant) do update set first_event = excluded.first_event;
  delete from event_key where tenant = reused and created_at < created;
  delete from kept_answer where caller = reused and began_at < created;
  -- Waits for nodes that are storing the old endpoints' statistics under this id.
  if exists (select from endpoint where tenant = reused) then
    perform pg_advisory_xact_lock(7305452022);
  end if;
  delete from tally where tenant = reused and at < created
    and not exists (select from endpoint as e
                    where e.id = tally.endpoint and e.created_at >= created);
  update operation
  set tenant = former, ended_at = coalesce(ended_at, now()),
      state = case state when 'running' then 'cancelled' else state end
  where tenant = reused and created_at < created;
  -- Deliveries, attempts and dead letters follow their endpoint.
  update endpoint set tenant = former
  where tenant = reused and deleted_at is not null and created_at < created;
end $$;
