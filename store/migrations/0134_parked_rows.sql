-- Messages and replicated rows that their source has acknowledged, and that wait
-- for a tenant's rate limit or quota. The values are as in source_failure. This
-- may be their only copy, so they keep their source from being deleted.
create table postrider.source_parked (
  source       text collate "C" not null references postrider.source,
  -- Empty for the messages that a queue source had received when it stopped.
  tenant       text collate "C" not null,
  number       bigint generated always as identity,
  -- What it counts towards the source's max_parked.
  size         bigint not null,
  row_id       bytea not null,
  type         bytea,
  payload      bytea,
  row_tenant   bytea,
  ordering_key bytea,
  kind         bytea,
  headers      bytea,
  content_type bytea,
  occurred_ms  bigint,
  primary key (source, tenant, number) include (size)
) with (autovacuum_vacuum_scale_factor = 0.02,
        autovacuum_vacuum_threshold = 10000);

alter table postrider.source
  add column parked_rows bigint not null default 0,
  -- Of the source's max_parked.
  add column parked_percent bigint not null default 0,
  -- The longest time for which a tenant has had parked rows.
  add column parked_ms bigint not null default 0;

-- How far a queue source has read. It is not a part of `source`, whose rows
-- every heartbeat rewrites.
create table postrider.source_position (
  source    text collate "C" primary key
            references postrider.source on delete cascade,
  stream    bytea not null,
  positions bigint[] not null
);

-- An older node would not publish them, and would let later rows pass.
insert into postrider.feature values ('parked_rows', 134, true);
