-- `managed`: a configuration file declares it, so `apply --prune` may delete it.
alter table postrider.tenant add column managed boolean not null default false;
alter table postrider.event_type
  add column managed boolean not null default false;
alter table postrider.endpoint
  add column managed boolean not null default false,
  -- JSON; used if health_policy is not the name of a built-in policy.
  add column health_rules text;

-- Keyed hashes of the definitions that files have given each resource. A row
-- outlives its resource, so that an older file does not create it again.
create table postrider.config_definition (
  resource text collate "C" primary key,
  -- One for each master key; empty after pruning.
  applied  bigint[] not null,
  -- Newest first.
  known    bigint[] not null
);

-- The definitions in each node's file when it was last applied.
create table postrider.config_source (
  name     text collate "C" primary key,
  declared bigint[] not null,
  seen_at  timestamptz not null default now()
);
