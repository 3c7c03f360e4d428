-- What the dashboard's charts and overview read. All of it is derived, and is
-- deleted by age in store/maintenance/tallies.cpp.

-- Like `tally`, for the whole installation in steps of ten seconds.
create table postrider.fine_tally (
  at     timestamptz primary key,
  counts bigint[] not null
) with (fillfactor = 70);

-- The longest wait of a due delivery in each ten seconds that a node sampled.
create table postrider.backlog_age (
  at     timestamptz primary key,
  max_ms bigint not null
);

-- The latest sample. The arrays run in parallel: the first queued delivery of
-- the partitions that are furthest behind, and its endpoint.
create table postrider.backlog_sample (
  id         boolean primary key default true check (id),
  sampled_at timestamptz not null,
  oldest_ms  bigint not null,
  deliveries bigint[] not null,
  endpoints  bigint[] not null
) with (fillfactor = 20);

-- Endpoints with failed attempts in the last hour, which `tally` has no index
-- for. `score` counts them and fades over an hour; it only ranks candidates.
create table postrider.failing_endpoint (
  endpoint  bigint primary key,
  failed_at timestamptz not null,
  score     bigint not null
) with (fillfactor = 70);
