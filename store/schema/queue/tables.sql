-- Numbers the rows of `delivery` and `scheduled_delivery`.
create sequence postrider.delivery_id;

-- The queue: one row for each event that an endpoint has yet to receive.
-- Publishing, replays, dead-letter retries and `release_scheduled` insert rows.
-- The statement that writes the final attempt deletes the row, so a delivery
-- that succeeds at once is never updated and enters no partial index.
create table postrider.delivery (
  id            bigint not null default nextval('postrider.delivery_id'),
  endpoint      bigint not null,
  -- The endpoint's deliveries with the same value are sent in order (README:
  -- Streams).
  stream        bigint not null,
  -- It expires then: after the endpoint's `max_age`, or with its event.
  deadline      timestamptz not null,
  -- Read together with `state` (README: Delivery states).
  due_at        timestamptz,
  event         uuid not null,
  -- Of the payload, in bytes, so that the reader can budget before loading it.
  size          int not null,
  -- The endpoint's partition when the row was created. It never changes,
  -- because it is part of the public id.
  partition     smallint not null,
  -- The number of the next attempt, counted from 0.
  attempts      smallint not null default 0,
  -- Overrides the endpoint's retry policy (README: Attempt limits).
  max_attempts  smallint,
  state         text collate "C" not null default 'queued',
  -- It has had the one retry that a 401 or 403 response gets.
  auth_retried  boolean not null default false,

  -- When it began to wait for a predecessor in a strict stream.
  blocked_at    timestamptz,
  -- True once the gap timeout has let later deliveries pass it; never false.
  overtaken     boolean,
  -- Its gapless number in its stream, if the endpoint needs one. The reader
  -- assigns it before the first attempt.
  sequence      bigint,
  -- Set if its id does not give its place (README: Stream positions).
  stream_order  bigint,
  -- The partition whose owner sends it, after the endpoint has moved to an
  -- order group's partition.
  moved_to      smallint,

  -- If it was scheduled: its public identity (README: Scheduled deliveries) and
  -- the time from which its waiting is measured.
  scheduled_as  bigint,
  scheduled_for timestamptz,
  -- True if its event's `expires_at` applies to `deadline`; never false.
  expires       boolean,
  -- If Retry-After has postponed the retry: the due time by backoff alone. An
  -- operator who enables the endpoint brings the retry forward to it.
  backoff_until timestamptz,
  -- The reader follows this index from its cursor.
  primary key (partition, id)
) with (fillfactor = 85,
        autovacuum_vacuum_scale_factor = 0.02,
        autovacuum_vacuum_threshold = 2000,
        autovacuum_vacuum_cost_delay = 0,
        autovacuum_analyze_scale_factor = 0.2,
        autovacuum_vacuum_insert_scale_factor = 0.5);
alter sequence postrider.delivery_id owned by postrider.delivery.id;

-- PostgreSQL parses these again for every statement that writes the table, so
-- keep them short. A public id holds 48 bits of `id`, and a payload has at most
-- 64 MiB.
alter table postrider.delivery
  add constraint delivery_state_check check (
    state = case when due_at is null then 'queued'
                 when due_at < 'infinity' then 'retrying'
                 else 'held' end) not valid,
  add constraint delivery_ranges check (
    id between 1 and 281474976710655 and partition between 0 and 255
    and attempts >= 0 and max_attempts <> 0 and max_attempts >= -attempts
    and size between 0 and 67108864) not valid;

-- The queue is often empty when a statement is planned. Every index then looks
-- equally cheap, and a prepared plan keeps its choice when the queue grows. So
-- the expressions `id + 0`, `endpoint + 0` and `-endpoint` hide each index from
-- all statements but those that repeat its expression.

-- One endpoint's deliveries in id order: reading an endpoint that is over its
-- share of the prefetch buffer, and listing or ending its deliveries.
create index delivery_endpoint on postrider.delivery (endpoint, (id + 0));
-- One endpoint's held deliveries, oldest first, for probes and eviction.
create index delivery_held on postrider.delivery (endpoint, (id + 0))
  where due_at = 'infinity';
-- Due retries. It does not start with the partition, so one scan serves all of
-- a node's partitions in due order and stops at its limit.
create index delivery_due on postrider.delivery (due_at)
  where due_at < 'infinity';
-- One endpoint's due retries, without passing those of the others.
create index delivery_retries on postrider.delivery ((endpoint + 0), due_at)
  where state = 'retrying';
-- The API's lists of open deliveries that have already failed.
create index delivery_tried on postrider.delivery (id) where attempts > 0;
-- The deliveries that can block a strict stream, by stream position, for
-- `blocker_of`, `stream_blockers` and `advance_stream`.
create index delivery_blockers on postrider.delivery
  ((-endpoint), stream, (coalesce(stream_order, id * 16384)))
  where due_at is not null and overtaken is null;
-- Waiting deliveries without a sequence number, for `number_in_order`. Its test
-- of `overtaken` is spelled unlike the one above, so no statement can use both.
create index delivery_unnumbered on postrider.delivery
  ((-endpoint), stream, (id + 0))
  where due_at is not null and sequence is null and overtaken is not true;
-- Deliveries whose event has expired, for `overdue_deliveries`.
create index delivery_expires on postrider.delivery (deadline) where expires;

-- A delivery whose event's `deliver_at` has not come, or that is deferred. The
-- reader never scans this table.
-- `release_scheduled` moves a due row to `delivery` under a new id,
-- and `end_deliveries` deletes a cancelled one.
create table postrider.scheduled_delivery (
  -- From `delivery_id`. With `partition`, it makes up the public id.
  id        bigint primary key check (id between 1 and 281474976710655),
  endpoint  bigint not null,
  due_at    timestamptz not null check (isfinite(due_at)),
  event     uuid not null,
  partition smallint not null check (partition between 0 and 255),
  -- Set only if it is deferred (README: Deferred deliveries).
  tenant    text collate "C",
  -- Its endpoint's filter has not been applied.
  unchecked boolean,
  -- Whose turn releases it if it is not deferred: its tenant. Older releases leave
  -- it empty.
  owner     text collate "C" not null default ''
) with (autovacuum_vacuum_scale_factor = 0.02,
        autovacuum_vacuum_threshold = 2000);
create index scheduled_delivery_due
  on postrider.scheduled_delivery (due_at, id);
-- The orders in which they are released.
create index scheduled_delivery_ready
  on postrider.scheduled_delivery (due_at, id) where tenant is null;
create index scheduled_delivery_turns
  on postrider.scheduled_delivery (owner, due_at, id) where tenant is null;
create index scheduled_delivery_deferred
  on postrider.scheduled_delivery (tenant, due_at, id) where tenant is not null;
-- One endpoint's rows. `id + 0` is there as in `delivery_endpoint`.
create index scheduled_delivery_endpoint
  on postrider.scheduled_delivery (endpoint, (id + 0));

-- Where scans of the queue start while an old snapshot keeps finished rows in
-- its indexes (README: The floor). Empty otherwise. The sampler replaces the row
-- instead of updating it, so the index leads to it without passing old versions.
create table postrider.queue_floor (
  at        timestamptz not null default clock_timestamp(),
  -- By partition, from 0: no queued delivery has or will get an id up to this.
  ids       bigint[] not null check (cardinality(ids) = 256),
  -- No scheduled delivery is or will be due before this.
  scheduled timestamptz not null
);
alter table postrider.queue_floor replica identity full;
create index queue_floor_at on postrider.queue_floor (at);

-- The last sequence number that a stream has given out. `number_deliveries`
-- writes it for the reader, so producers never wait for it. Rows stay while
-- an endpoint has their scope; see `retired_scope`.
create table postrider.stream_counter (
  -- An endpoint or an order group (README: Scopes).
  scope           bigint not null,
  stream          bigint not null,
  sequence        bigint not null,
  -- The stream position of the delivery that got that number.
  stream_order    bigint not null,
  -- The part of `sequence` that came from `history.sequence_offset`.
  sequence_offset bigint not null default 0,
  primary key (scope, stream)
) with (fillfactor = 70);
alter table postrider.stream_counter
  add check (sequence_offset between 0 and 281474976710656) not valid;

-- A number that an operator has told all streams of a scope to continue above.
create table postrider.stream_floor (
  scope    bigint primary key,
  -- Stored without `history.sequence_offset`.
  sequence bigint not null
);

-- A scope that an endpoint has left, written by a trigger. Retention later
-- deletes its counters and floor, unless it still has an endpoint.
create table postrider.retired_scope (
  scope       bigint primary key,
  retired_at  timestamptz not null default now(),
  -- Where deleting its counters continues.
  next_stream bigint not null default '-9223372036854775808'
);
create index retired_scope_at on postrider.retired_scope (retired_at);
