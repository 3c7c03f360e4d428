-- Outbox, replication and queue sources ---------------------------------------

-- The lease and last reported status of a source, whose definition is in the
-- configuration files. Its owner rewrites the row with every heartbeat, and
-- only an operator deletes it.
create table postrider.source (
  name           text collate "C" primary key,
  kind           text not null,

  -- A random id of the lease's holder, not a `node.id`. Null once released.
  owner          uuid,
  owner_name     text not null,
  -- The fencing token. It rises whenever the lease is acquired.
  epoch          bigint not null default 1,
  expires_at     timestamptz not null,

  reported_at    timestamptz not null default now(),
  state          text not null,
  lag_ms         bigint not null default 0,
  -- The bytes of WAL that its replication slot retains.
  retained_wal   bigint,
  -- The last error or warning. It stays after the source has recovered.
  error          text,
  error_at       timestamptz,

  -- The furthest LSN to which it has advanced its slot, so that a slot that was
  -- dropped or moved is noticed (README: Slot positions).
  slot_position  bigint,
  slot_epoch     bigint,
  -- When and how the position was lost. Both are set until an operator
  -- acknowledges the loss.
  slot_lost_at   timestamptz,
  slot_loss      text,

  -- The rows that wait for a tenant's limit, how much of `max_parked` they use,
  -- and the longest time for which a tenant has had some.
  parked_rows    bigint not null default 0,
  parked_percent bigint not null default 0,
  parked_ms      bigint not null default 0,

  -- The `node.id` of the owner's process, whose proven death ends the lease.
  node           uuid,
  -- Another would-be owner that has fewer sources, and until when it is waited
  -- for. The owner releases the lease, and only that one may take it.
  successor      uuid,
  reserved_until timestamptz
);

-- A row or message that a source could not publish. The source's owner deletes
-- it once it is published or discarded. Values are bytea because another
-- database may allow NUL characters.
create table postrider.source_failure (
  number       bigint generated always as identity primary key,
  source       text collate "C" not null
               references postrider.source on delete cascade,
  row_id       bytea not null,
  reason       text not null,
  failed_at    timestamptz not null default now(),
  -- What an operator has asked the source's owner to do.
  requested    text check (requested in ('retry', 'discard')),

  -- The rest is a copy of the row, if the source cannot read it again.
  type         bytea,
  payload      bytea,
  tenant       bytea,
  ordering_key bytea,
  kind         bytea,
  headers      bytea,
  -- Unix time in milliseconds.
  occurred_ms  bigint,
  -- Why the row could not be read (README: Copies of failed rows).
  read_error   bytea,
  content_type bytea
);
-- Hashed, because an id can be too long for an index entry.
create unique index source_failure_row
  on postrider.source_failure (source, sha256(row_id));

-- A message or replicated row that its source has acknowledged, and that waits
-- for a tenant's rate limit or quota. It is deleted once published. This may be
-- its only copy, so the foreign key keeps the source from being deleted.
create table postrider.source_parked (
  source       text collate "C" not null references postrider.source,
  -- Whose limit it waits for (README: Totals and absent keys).
  tenant       text collate "C" not null,
  -- The order in which a tenant's rows are published.
  number       bigint generated always as identity,
  -- What it counts towards the source's `max_parked`.
  size         bigint not null,

  -- The row, as in `source_failure`.
  row_id       bytea not null,
  type         bytea,
  payload      bytea,
  row_tenant   bytea,
  ordering_key bytea,
  kind         bytea,
  headers      bytea,
  content_type bytea,
  occurred_ms  bigint,
  -- With `size`, so that adding it up reads only the index.
  primary key (source, tenant, number) include (size)
) with (autovacuum_vacuum_scale_factor = 0.02,
        autovacuum_vacuum_threshold = 10000);

-- How far a queue source has read, so that it notices when the broker skips or
-- forgets messages. It is not part of `source`, which every heartbeat rewrites.
create table postrider.source_position (
  source    text collate "C" primary key
            references postrider.source on delete cascade,
  -- Identifies what was read. The positions say nothing about another stream.
  stream    bytea not null,
  -- They depend on the broker (README: Queue positions).
  positions bigint[] not null
);

-- For write-back (`mark_when = "delivered"`): an outbox row that is published
-- but not yet marked, and what was last written to it. The source's thread adds
-- rows that fail or wait long, and deletes them once they are marked.
create table postrider.source_row (
  event          uuid not null,
  source         text collate "C" not null
                 references postrider.source on delete cascade,
  row_id         text not null,
  -- It has been marked as failed.
  failed         boolean not null default false,
  -- Failed attempts: all of them, and those before the row's last reset.
  failures       int not null default 0,
  reset_failures int not null default 0,
  primary key (event, source)
) with (autovacuum_vacuum_scale_factor = 0.02,
        autovacuum_vacuum_threshold = 10000);

-- Webhook sources -------------------------------------------------------------

create sequence postrider.webhook_source_version;

-- A URL at which a provider's webhooks are received. A deleted one keeps its
-- row, which reserves its id and tells the nodes' caches (README: Deleted
-- webhook sources).
create table postrider.webhook_source (
  id             text collate "C" primary key,
  tenant         text collate "C"
                 references postrider.tenant on delete set null,
  -- The provider, and how requests are verified and turned into events.
  settings       jsonb not null check (jsonb_typeof(settings) = 'object'),
  -- Encrypted: the secret and, on a second line, the one that it replaced.
  secrets        bytea,
  -- The replaced secret is accepted until then.
  previous_until timestamptz,
  -- A configuration file declares it, so `apply --prune` may delete it.
  managed        boolean not null default false,
  created_at     timestamptz not null default now(),
  updated_at     timestamptz not null default now(),
  -- Set by the trigger `changed`, and used like `endpoint.version`.
  version        bigint not null unique
);
create index webhook_source_tenant on postrider.webhook_source (tenant, id);

-- `count` requests that a webhook source rejected for one reason. The other
-- columns describe the last of them. The latest 20 rows per reason are kept.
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
-- For listing a source's rejections and deleting the oldest.
create index webhook_rejection_source
  on postrider.webhook_rejection (source, reason, number);

-- The first request that a webhook source accepted after its last rejection. It
-- tells the problem scan that the source works again.
create table postrider.webhook_acceptance (
  source text collate "C" primary key
         references postrider.webhook_source on delete cascade,
  at     timestamptz not null
);
