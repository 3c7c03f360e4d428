-- The lease and last reported status of each source. Its definition stays in
-- the configuration files.
create table postrider.source (
  name         text collate "C" primary key,
  kind         text not null,
  owner        uuid,
  owner_name   text not null,
  epoch        bigint not null default 1,
  expires_at   timestamptz not null,
  reported_at  timestamptz not null default now(),
  state        text not null,
  lag_ms       bigint not null default 0,
  retained_wal bigint,
  error        text,
  error_at     timestamptz
);

-- Outbox rows that could not be published. Their values are bytea because
-- another database may allow NUL characters.
create table postrider.source_failure (
  number       bigint generated always as identity primary key,
  source       text collate "C" not null
               references postrider.source on delete cascade,
  row_id       bytea not null,
  reason       text not null,
  failed_at    timestamptz not null default now(),
  -- For the source's owner to carry out.
  requested    text check (requested in ('retry', 'discard')),
  -- A copy of a replicated row, which its table may no longer have.
  type         bytea,
  payload      bytea,
  tenant       bytea,
  ordering_key bytea,
  kind         bytea,
  headers      bytea,
  occurred_ms  bigint,
  read_error   bytea
);
-- An id can be too long for an index entry.
create unique index source_failure_row
  on postrider.source_failure (source, sha256(row_id));
