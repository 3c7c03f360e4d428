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

create or replace function postrider.raise_refusal(
  label text, status text, tenant text, type text, key text, receivers int)
returns void
language plpgsql immutable as $$
begin
  case status
  when 'unknown_tenant' then
    raise 'postrider: %tenant: there is no tenant %', label,
          quote_literal(left(tenant, 128))
      using errcode = 'foreign_key_violation',
            hint = 'create it first: PUT /v1/tenants/{id}, or ensure_tenant';
  when 'key_conflict' then
    raise 'postrider: %key: % was used for another event', label,
          quote_literal(key)
      using errcode = 'unique_violation',
            hint = 'a retry must have the same type, kind, payload, content '
                   'type, ordering key and headers; use a new key for a new '
                   'event';
  when 'not_one_receiver' then
    raise 'postrider: %kind: the command % has % receivers', label, type,
          receivers
      using errcode = 'check_violation',
            hint = 'a command must match exactly one endpoint: check the '
                   'subscriptions, or publish an event';
  end case;
end $$;

revoke execute on all functions in schema postrider from public;
