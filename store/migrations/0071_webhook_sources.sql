-- Sources that receive a provider's webhooks. A deleted one keeps its row
-- without secrets, which reserves its id and tells the nodes' caches.
create table postrider.webhook_source (
  id             text collate "C" primary key,
  tenant         text collate "C"
                 references postrider.tenant on delete set null,
  settings       jsonb not null check (jsonb_typeof(settings) = 'object'),
  -- Encrypted: the secret and, on a second line, the one it replaced.
  secrets        bytea,
  previous_until timestamptz,
  managed        boolean not null default false,
  created_at     timestamptz not null default now(),
  updated_at     timestamptz not null default now(),
  version        bigint not null unique
);
create index webhook_source_tenant on postrider.webhook_source (tenant, id);
create sequence postrider.webhook_source_version;

-- A row stands for `count` requests, and describes the last of them.
create table postrider.webhook_rejection (
  number     bigint generated always as identity primary key,
  source     text collate "C" not null
             references postrider.webhook_source on delete cascade,
  reason     text not null,
  count      bigint not null,
  at         timestamptz not null,
  address    text not null,
  request_id text not null
);
create index webhook_rejection_source
  on postrider.webhook_rejection (source, reason, number);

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

create trigger changed before insert or update on postrider.webhook_source
for each row execute function postrider.webhook_source_changed();

revoke all on function postrider.webhook_source_changed() from public;
