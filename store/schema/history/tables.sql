-- An attempt to send a delivery, or the end of a delivery without a request.
-- Rows are appended; only erasing a response and purging a dead letter change
-- them. A dead letter is a delivery whose latest final attempt did not succeed
-- and that is not open again. Packed successes are in `success` instead. There
-- is one partition per UTC day, which retention drops whole.
create table postrider.attempt (
  -- When it was recorded: the start of that transaction.
  at               timestamptz not null default now(),
  delivery         bigint not null,
  endpoint         bigint not null,
  event            uuid not null,
  duration_ms      int not null,
  -- The delivery's partition, not this table's.
  partition        smallint not null,
  -- Counted from 0. It goes on counting when a dead letter is retried.
  number           smallint not null,
  -- The HTTP status, if there was a response.
  status           smallint,
  -- False if the delivery ended without a request, as when it is cancelled.
  sent             boolean not null,
  -- It ended the delivery. A retried dead letter has several such rows.
  final            boolean not null,
  outcome          text collate "C" not null
                   check (outcome in ('succeeded', 'failed', 'cancelled')),
  -- Why the delivery ended without success, such as `expired`.
  reason           text collate "C",
  -- The class of the failure, such as `timeout`.
  error            text collate "C",
  started_at       timestamptz not null,
  -- The name of the node that recorded it (README: Uncounted outcomes).
  node             text,
  -- The start of the response body, after a line with a redirect's `Location`.
  -- Without a response, the explanation of `error` (core/http/redirect.hpp).
  response         text,
  -- Finds in `endpoint_url` where the request went.
  endpoint_version bigint,
  -- `delivery.sequence`, so that a retried dead letter keeps its number.
  sequence         bigint
) partition by range (at);
-- Without a primary key, a publication would reject updates and deletes.
alter table postrider.attempt replica identity full;
-- The attempts of a delivery, and of an event by its range of delivery ids.
create index attempt_delivery on postrider.attempt (delivery);
-- One endpoint's ended deliveries.
create index attempt_endpoint on postrider.attempt (endpoint, delivery)
  where final;
-- Lists by time, and write-back's search for recent attempts.
create index attempt_at on postrider.attempt (at);
-- Dead letters. A success enters none of these three indexes.
create index attempt_unsuccessful on postrider.attempt (delivery)
  where final and outcome <> 'succeeded';
-- Recent failures, of all endpoints and of one.
create index attempt_unsuccessful_at on postrider.attempt (at)
  where outcome <> 'succeeded';
create index attempt_unsuccessful_endpoint on postrider.attempt (endpoint, at)
  where outcome <> 'succeeded';

-- A pack: deliveries to one endpoint that succeeded at their first attempt and
-- were recorded together. They have no row in `attempt` until
-- `unpack_successes` moves them there. Partitioned and dropped like `attempt`.
create table postrider.success (
  at               timestamptz not null default now(),
  -- The same for all members (README: Pack blocks).
  block            bigint not null,
  endpoint         bigint not null,
  endpoint_version bigint,
  partition        smallint not null,
  status           smallint,
  node             text,
  -- Parallel arrays with one element per member.
  deliveries       bigint[] not null,
  events           uuid[] not null,
  durations_ms     int[] not null,
  -- How long before `at` the attempt started.
  started_ms_ago   int[] not null
) partition by range (at);
-- Compressing these costs more than it saves.
alter table postrider.success
  alter deliveries     set storage external,
  alter events         set storage external,
  alter durations_ms   set storage external,
  alter started_ms_ago set storage external;
alter table postrider.success replica identity full;
-- These serve the same queries as `attempt_at`, `attempt_delivery` and
-- `attempt_endpoint`.
create index success_at on postrider.success (at);
create index success_block on postrider.success (block);
create index success_endpoint on postrider.success (endpoint, block);

-- The day index ---------------------------------------------------------------
-- day_index.sql and day_traits.sql maintain and read these tables.

-- The day has an attempt or a pack of this block (README: Pack blocks).
create table postrider.attempt_block (
  block bigint,
  day   date,
  primary key (block, day)
);

-- The bounds of a day's rows in `attempt_block`.
create table postrider.attempt_day (
  day         date primary key,
  first_block bigint not null,
  last_block  bigint not null
);
-- Lists by delivery id.
create index attempt_day_last
  on postrider.attempt_day (last_block, day, first_block);

-- The days on which a scope has had rows with a trait.
create table postrider.day_trait (
  -- `tenant ID`, `endpoint UUID`, or empty for the installation.
  scope text collate "C",
  -- One of `attempt_traits` or `with_letter_traits`, `type NAME` for events, or
  -- `events indexed`.
  trait text collate "C",
  days  datemultirange not null,
  primary key (scope, trait)
);
-- For `trim_traits`.
create index day_trait_oldest on postrider.day_trait (lower(days));

-- One row, seeded by a migration. Citus has none.
create table postrider.attempt_index (
  only_row   boolean primary key default true check (only_row),
  -- `attempt_block` and the traits of attempts are complete for these.
  days       daterange not null check (upper(days) is not null),
  -- Where indexing the day after them continues.
  next_block bigint not null default 0
);

-- Replays ---------------------------------------------------------------------

-- A delivery whose id lies outside its event's range, because a replay created
-- it or it was scheduled. A dead letter with a later row here has been
-- replayed. Retention deletes a row once its event is 30 days older than the
-- oldest day of events and attempts.
create table postrider.replayed (
  event        uuid not null,
  endpoint     bigint not null,
  delivery     bigint not null,
  -- As in `delivery`, if it was scheduled. Null for a replay.
  partition    smallint,
  scheduled_as bigint,
  primary key (event, endpoint, delivery)
);
-- Finds a delivery that was scheduled by its public id.
create index replayed_scheduled on postrider.replayed (scheduled_as)
  where scheduled_as is not null;

-- A long-running request, such as a replay. Each step is one transaction that
-- locks the row, does some of the work and advances the position, so any node
-- can continue. Retention deletes the row 30 days after it has ended.
create table postrider.operation (
  id             bigint generated always as identity primary key,
  public_id      uuid not null unique,
  -- replay       creates new deliveries of stored events
  -- bulk_replay  the same for Svix clients
  -- retry        retries an endpoint's dead letters
  -- recover      sends an endpoint everything that it has missed
  -- erase        erases a tenant's payloads
  kind           text collate "C" not null,
  state          text collate "C" not null default 'running'
                 check (state in ('running', 'done', 'cancelled', 'failed')),

  -- What it selects; null means no restriction. See also `status_class`.
  tenant         text collate "C",
  -- Deliveries that ended so, those that an endpoint never had (`missing`), or
  -- all that the events would get now (`any`). In a `bulk_replay`, `any` means
  -- every delivery that has ended.
  which          text collate "C" not null check (
                   which in ('failed', 'cancelled', 'succeeded', 'missing',
                             'any')),
  endpoints      bigint[],
  event          uuid,
  -- In a `bulk_replay` it may be a comma-separated list.
  type           text collate "C",
  error          text collate "C",
  -- When the events were accepted; in a `retry`, when the deliveries ended.
  since          timestamptz,
  until          timestamptz,

  -- The limit, in deliveries per second.
  rate           double precision not null check (rate > 0 and rate <= 10000),
  -- Its position: the last event or delivery that it has examined.
  after_event    uuid not null default '00000000-0000-0000-0000-000000000000',
  after_delivery bigint not null default 0,
  -- Deliveries with higher ids are newer than the operation and left alone.
  upto_delivery  bigint not null,
  -- Null if it was not counted, as when there were too many.
  total          bigint,
  done           bigint not null default 0,
  skipped        bigint not null default 0,
  -- This or `due_at` is the time of the next step (README: Operation steps).
  next_at        timestamptz not null default now(),
  created_at     timestamptz not null default now(),
  ended_at       timestamptz,
  due_at         timestamptz,
  -- Selects by the last attempt: 200 for any 2xx and so on, 0 for no response.
  status_class   smallint,
  -- The event whose filters the last step did not finish, and its
  -- `filter_progress`.
  filtered_event     uuid,
  checked_endpoints  bigint[],
  rejected_endpoints bigint[],
  -- Its deliveries that are waiting, and each endpoint's own position (README:
  -- Operation steps).
  pace               text,
  check ((state = 'running') = (ended_at is null))
) with (fillfactor = 50);
alter table postrider.operation add constraint operation_kind_check check (
  kind in ('replay', 'retry', 'bulk_replay', 'erase', 'recover')) not valid;
-- The replayer's search for the next step.
create index operation_running on postrider.operation (next_at)
  where state = 'running';
-- An endpoint's latest recoveries. Each has exactly one endpoint.
create index operation_recover on postrider.operation ((endpoints[1]), id)
  where kind = 'recover';
-- Lists of operations.
create index operation_tenant on postrider.operation (tenant, id);
create index operation_state on postrider.operation (state, id);
-- For retention.
create index operation_ended on postrider.operation (ended_at)
  where ended_at is not null;

-- Statistics ------------------------------------------------------------------
-- store/maintenance/purge_table.cpp says when old rows are deleted.

-- The outcomes and request durations of five minutes, so that statistics need
-- not read attempts. Each node adds what it has counted. Kept for 8 days.
create table postrider.tally (
  -- There are also rows of totals (README: Totals and absent keys).
  tenant   text collate "C" not null,
  endpoint bigint not null,
  -- The start of the period.
  at       timestamptz not null,
  -- core/tally.hpp defines the elements.
  counts   bigint[] not null,
  primary key (tenant, endpoint, at)
) with (fillfactor = 70);
-- For deleting by age.
create index tally_at on postrider.tally (at);

-- Like `tally`, for ten seconds of the whole installation. Kept for 3 hours.
create table postrider.fine_tally (
  at     timestamptz primary key,
  counts bigint[] not null
) with (fillfactor = 70);

-- A delivery that ended outside its partition's owner and is not yet in `tally`
-- (README: Uncounted outcomes). Appending here keeps producers and the API from
-- contending for the rows of `tally`. The node that counts a row deletes it.
create table postrider.uncounted_outcome (
  id       bigint generated always as identity primary key,
  -- Copied from the final attempt.
  at       timestamptz not null,
  endpoint bigint not null,
  event    uuid not null,
  number   smallint not null,
  outcome  text not null,
  reason   text
);

-- An endpoint with recent failed attempts, which `tally` has no index to find.
-- Deleted 2 hours after the last failure.
create table postrider.failing_endpoint (
  endpoint  bigint primary key,
  failed_at timestamptz not null,
  -- A count of failures that decays over an hour. It only ranks candidates.
  score     bigint not null
) with (fillfactor = 70);

-- The longest wait of a due delivery in each ten seconds that a node sampled.
-- Kept for 8 days.
create table postrider.backlog_age (
  at     timestamptz primary key,
  max_ms bigint not null
);

-- The latest sample of the backlog, in at most one row.
create table postrider.backlog_sample (
  id         boolean primary key default true check (id),
  sampled_at timestamptz not null,
  -- The longest wait of a due delivery.
  oldest_ms  bigint not null,
  -- Parallel arrays: the first queued delivery of the partitions that are
  -- furthest behind, and its endpoint.
  deliveries bigint[] not null,
  endpoints  bigint[] not null
) with (fillfactor = 20, autovacuum_analyze_threshold = 100000);
