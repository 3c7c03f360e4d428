-- Links to the customer portal. They are not API keys: no node caches them, and
-- an older one does not read this table.
create table postrider.portal_link (
  id         bigint generated always as identity primary key,
  public_id  uuid not null unique,
  digest     bytea not null unique check (octet_length(digest) = 32),
  tenant     text collate "C" not null
             references postrider.tenant on delete cascade,
  read_only  boolean not null,
  session    text not null, -- the sessionId of a Svix client, or empty
  expires_at timestamptz not null -- -infinity: revoked
);
create index portal_link_tenant on postrider.portal_link (tenant, id);
create index portal_link_expiry on postrider.portal_link (expires_at);

alter table postrider.endpoint_health
  add column paused_by_portal boolean not null default false;

create or replace function postrider.operate_health(
  endpoint bigint, name text, action text, note text) returns boolean
language plpgsql
set search_path = postrider, pg_temp as $$
#variable_conflict use_variable
declare
  was postrider.endpoint_health;
  fresh postrider.endpoint_health;
begin
  select e.partition into fresh.partition from endpoint as e
  where e.id = endpoint and e.deleted_at is null for no key update;
  if not found then
    return false;
  end if;
  select * into was from endpoint_health as h
  where h.endpoint = endpoint for update;
  if found then
    fresh := was;
  else
    fresh.endpoint := endpoint;
    fresh.state := 'healthy';
    fresh.since := now();
    fresh.origin := 'engine';
    fresh.paused := false;
    fresh.releasing := false;
  end if;
  case action
  when 'pause' then
    fresh.paused := true;
    fresh.paused_at := coalesce(fresh.paused_at, now());
    fresh.pause_note := note;
  when 'resume' then
    if not fresh.paused then
      return true;
    end if;
    fresh.paused := false;
    fresh.paused_at := null;
    fresh.pause_note := '';
    fresh.releasing := fresh.releasing or fresh.state = 'healthy';
    fresh.resuming := fresh.state = 'healthy';
  when 'disable', 'enable' then
    fresh.state := case action when 'enable' then 'healthy'
                               else 'disabled' end;
    fresh.since := now();
    fresh.cause := 'operator';
    fresh.origin := 'operator';
    fresh.note := note;
    fresh.rung := 0;
    fresh.trial_at := null;
    fresh.suspended_since := null;
    fresh.retire_at := null;
    fresh.not_before := null;
    fresh.shedding := false;
    -- What is open goes out, or is cancelled.
    fresh.releasing := true;
    fresh.resuming := action = 'enable';
  end case;
  -- A pause is the operator's until the caller marks it as the portal's.
  if action in ('pause', 'resume') and was.paused_by_portal then
    update endpoint_health as h set paused_by_portal = false
    where h.endpoint = endpoint;
  end if;
  perform put_health(coalesce(was.state, 'healthy'), fresh, name);
  return true;
end $$;

revoke execute on all functions in schema postrider from public;
