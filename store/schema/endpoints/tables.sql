-- Numbers the changes to endpoints. Negated, it also gives order groups their
-- ids.
create sequence postrider.endpoint_version;

-- A destination of a tenant's events, with its settings; docs/endpoints.md
-- explains those. Deleting an endpoint only sets `deleted_at`, because its
-- attempts still refer to it; retention deletes the row after them. Nodes cache
-- endpoints and reload them by `version`.
create table postrider.endpoint (
  id                 bigint generated always as identity primary key,
  -- The API shows it as `ep_…`.
  public_id          uuid not null unique,
  -- No foreign key: the row can outlive its tenant (README: Deleted tenants).
  tenant             text collate "C" not null,
  -- A name that the user chose.
  uid                text collate "C",
  -- Set by the trigger `endpoint_stamp`. Versions commit in order, so a node
  -- that reads those above its last one misses none.
  version            bigint not null default 0,
  -- Of its new deliveries: at first `id % 256`, later its order group's.
  partition          smallint not null,
  url                text not null,
  description        text not null default '',

  ordering           text not null default 'fifo',
  -- Where an event's stream comes from; see `stream_of`.
  ordering_key       text not null default 'endpoint',
  -- The retry policy.
  retry              text not null default 'default',
  -- Copied from that policy, so that publishing can set a delivery's deadline.
  max_age            interval not null default '96 h' check (max_age > '0'),
  -- Added to each request. Secret values are in `endpoint_secret`.
  headers            jsonb not null default '[]'
                     check (jsonb_typeof(headers) = 'array'),
  max_in_flight      int not null default 32
                     check (max_in_flight between 1 and 1000),
  -- Null means the node's `http.timeout` and `http.connect_timeout`.
  timeout_ms         int check (timeout_ms between 1000 and 60000),
  connect_timeout_ms int check (connect_timeout_ms between 100 and 60000),

  created_at         timestamptz not null default now(),
  updated_at         timestamptz not null default now(),
  deleted_at         timestamptz,

  -- Requests per second; null means no limit.
  rate               double precision check (rate > 0 and rate <= 100000),
  -- An expression for the statuses that are retried; null means the default.
  retry_statuses     text,
  -- The name of its circuit breaker's policy; see also `health_rules`.
  health_policy      text not null default 'default',

  -- The signature scheme, and the parts of its authentication and client
  -- certificate that may be shown. The secrets are in `endpoint_secret`.
  signature          text not null default 'v1',
  auth               text not null default '',
  certificate        text not null default '',

  -- Deliveries that the partition's owner is asked to cancel, because they may
  -- be in flight (README: Withdrawals). Owners reload it with the endpoint.
  withdrawn          bigint[] not null default '{}',
  -- Stored for Svix clients.
  metadata           jsonb,

  -- How long a failing delivery may block a strict stream; 0 means no limit.
  gap_timeout_ms     int not null default 60000,
  order_group        text collate "C",
  -- Shared by the members of an order group (README: Scopes).
  group_id           bigint,
  commit_order       boolean not null default false,
  -- Its deliveries get gapless sequence numbers from `stream_counter`.
  stream_sequence    boolean not null default false,

  -- The format of the request body.
  format             text not null default 'raw',
  -- The named set of settings that it uses; see also `profile_fields`.
  profile            text,
  -- A configuration file declares it, so `apply --prune` may delete it.
  managed            boolean not null default false,
  -- The rules of `health_policy` as JSON, unless that policy is built in.
  health_rules       text,
  -- The settings of a broker endpoint, as a JSON object of strings.
  target             text,

  -- The event pattern as it was given, and what core/filter compiles it to: a
  -- predicate, and the data from which `filter_matches` estimates its cost.
  -- `filter_cost` also records the compiler's revision. It is `{}` after a filter
  -- or an order group was removed; see `can_wait`.
  filter             text,
  filter_predicate   jsonpath,
  filter_cost        jsonb,

  -- The limits of a batch as JSON; null means one event per request.
  batch              text,
  http2              boolean not null default true,
  method             text not null default 'POST',
  -- The request template. It is JSON stored as text, which keeps field order
  -- and digits. Credentials in its headers are masked.
  template           text,
  -- The fields that `profile` supplied, separated by spaces, so that a node
  -- that lacks the profile can still remove them.
  profile_fields     text,
  -- `auth` was given as `user:password@` in the URL.
  auth_from_url      boolean not null default false,

  -- When, and in which transaction, it was marked for deletion once drained.
  -- `drained_endpoints` waits for older transactions, which may still publish.
  draining_since     timestamptz,
  draining_xid       xid,
  -- CloudEvents extensions keep their JSON type instead of becoming strings.
  -- `endpoint_stamp` sets it on insert, unless an older node is running.
  typed_extensions   boolean not null default false,
  -- From `settings_size_of`, through the trigger `endpoint_weigh`. Null if the
  -- settings have not been written since the column was added.
  settings_size      int,

  -- An expression for the statuses that count as success besides 2xx.
  success_statuses   text,
  -- Failures before a request could be sent are retried too.
  retry_any_error    boolean not null default false,
  -- Certificate authorities that it trusts besides the node's, in PEM.
  ca_certificate     text,
  -- The statuses from 300 on that `success_statuses` has ever had; see
  -- `only_failures_have`. `endpoint_stamp` keeps the earlier ones.
  accepted_statuses  int4multirange
);
alter table postrider.endpoint
  -- The rule of core/names.cpp.
  add constraint endpoint_uid_check check (
    uid ~ '^[A-Za-z0-9_.:-]+$' and length(uid) <= 256
    and uid not in ('.', '..')) not valid,
  add constraint endpoint_ordering_check check (
    ordering in ('none', 'fifo', 'strict')) not valid,
  add constraint endpoint_ordering_key_check check (
    ordering_key ~ '^(endpoint$|event$|header:.|json:/)') not valid,
  add constraint endpoint_method_check check (
    method in ('POST', 'PUT', 'PATCH')) not valid,
  -- Publishing derives a delivery's partition and deadline from these, so one
  -- bad value would fail a whole batch of events.
  add constraint endpoint_ranges check (
    partition between 0 and 255 and max_age <= '200 years') not valid;
create unique index endpoint_uid on postrider.endpoint (tenant, uid)
  where deleted_at is null;
create index endpoint_tenant on postrider.endpoint (tenant, id)
  where deleted_at is null;
-- Includes deleted endpoints, for searching a tenant's deliveries and attempts.
create index endpoint_any_of_tenant on postrider.endpoint (tenant, id);
-- The highest version, and the endpoints that changed since a node's last read.
create index endpoint_by_version on postrider.endpoint (version);
-- Lets the reader go through a partition endpoint by endpoint.
create index endpoint_partition on postrider.endpoint (partition, id);
-- The members of an order group.
create index endpoint_group on postrider.endpoint (group_id)
  where group_id is not null and deleted_at is null;
-- For `drained_endpoints`.
create index endpoint_draining on postrider.endpoint (draining_since)
  where draining_since is not null and deleted_at is null;
-- The list of all tenants' endpoints.
create index endpoint_live on postrider.endpoint (id) where deleted_at is null;
-- For lists that filter by status.
create index endpoint_accepted on postrider.endpoint
  using gist (accepted_statuses) where accepted_statuses is not null;
-- For retention.
create index endpoint_deleted on postrider.endpoint (deleted_at)
  where deleted_at is not null;

-- A pattern of event types that an endpoint receives: a type, a prefix such as
-- `order.*`, or `*`. Routing looks up the few patterns that can match a type
-- (`patterns_of`) by equality. Deleting the endpoint deletes its rows.
create table postrider.subscription (
  tenant   text collate "C" not null,
  pattern  text collate "C" not null,
  endpoint bigint not null references postrider.endpoint on delete cascade,
  primary key (tenant, pattern, endpoint)
);
create index subscription_endpoint on postrider.subscription (endpoint);
-- Lists the endpoints of all tenants that receive a type. `|| ''` hides it from
-- routing, which would otherwise read other tenants' subscriptions through it.
create index subscription_pattern
  on postrider.subscription ((pattern || ''), endpoint);

-- A signing key or credential of an endpoint. After a rotation there are
-- several signing keys, and the newest has the highest id.
create table postrider.endpoint_secret (
  id         bigint generated always as identity primary key,
  endpoint   bigint not null references postrider.endpoint on delete cascade,
  -- Encrypted with the master key, and bound to the endpoint and the kind.
  sealed     bytea not null,
  created_at timestamptz not null default now(),
  -- Null means never.
  expires_at timestamptz,
  -- v1, text, v1a  signing keys: HMAC as bytes, HMAC as plain text, Ed25519
  -- auth, headers  the secret values of those columns of `endpoint`
  -- template       the credentials that are masked in `endpoint.template`
  -- certificate    the private key of the client certificate
  kind       text collate "C" not null default 'v1'
);
alter table postrider.endpoint_secret
  add constraint endpoint_secret_kind_check check (kind in (
    'v1', 'text', 'v1a', 'auth', 'headers', 'certificate', 'template'))
  not valid;
create index endpoint_secret_endpoint on postrider.endpoint_secret (endpoint);

-- A URL that an endpoint has had, from `version` on. Triggers write it, so an
-- attempt needs to store only the endpoint's version.
create table postrider.endpoint_url (
  endpoint    bigint not null references postrider.endpoint on delete cascade,
  version     bigint not null,
  url         text not null,
  -- Retention deletes the row once no attempt is from before this time.
  replaced_at timestamptz,
  primary key (endpoint, version)
);
create index endpoint_url_replaced on postrider.endpoint_url (replaced_at)
  where replaced_at is not null;

-- Health ----------------------------------------------------------------------

create sequence postrider.endpoint_health_revision;

-- The stored state of an endpoint's circuit breaker, and its pause. An endpoint
-- without a row is healthy. The partition's owner changes it through
-- `move_health`, and operators through `operate_health`.
create table postrider.endpoint_health (
  endpoint         bigint primary key
                   references postrider.endpoint on delete cascade,
  -- A copy of `endpoint.partition`.
  partition        smallint not null,
  state            text collate "C" not null default 'healthy' check (
                     state in ('healthy', 'degraded', 'suspended', 'disabled')),
  -- When and why it entered the state, who decided that, and their comment.
  since            timestamptz not null default now(),
  cause            text collate "C" not null default '',
  origin           text collate "C" not null default 'engine'
                   check (origin in ('engine', 'receiver', 'operator')),
  note             text not null default '',

  -- Its step in the cooldown schedule.
  rung             smallint not null default 0 check (rung >= 0),
  -- When the next probe may be sent.
  trial_at         timestamptz,
  -- The first suspension of this outage. It stays if the endpoint goes back to
  -- `degraded`.
  suspended_since  timestamptz,
  -- When it will be disabled unless it recovers.
  retire_at        timestamptz,
  -- Nothing is sent before then, because of Retry-After or `handover_until`.
  not_before       timestamptz,

  -- A pause is independent of `state`.
  paused           boolean not null default false,
  paused_at        timestamptz,
  pause_note       text not null default '',

  -- From its health policy: whether new deliveries are cancelled while it is
  -- suspended, and how many may be held before the oldest are evicted.
  shedding         boolean not null default false,
  held_max         int not null default 1000000 check (held_max > 0),
  -- It is healthy again, and some held deliveries may not have been sent yet.
  releasing        boolean not null default false,
  -- An operator has resumed it, and its owner has not noticed yet. New
  -- deliveries are still held, so that none overtakes the older ones.
  resuming         boolean not null default false,
  -- From `endpoint_health_revision`. The owner's change applies only if this is
  -- still the revision that it read.
  revision         bigint not null default 0,
  -- The state that publishing gives a new delivery.
  intake           text collate "C" not null generated always as (
                     case when state = 'disabled'
                            or (state = 'suspended' and shedding)
                          then 'cancelled'
                          when paused or resuming or state <> 'healthy'
                          then 'held'
                          else 'queued' end) stored,
  -- The pause came from the customer portal, not from an operator.
  paused_by_portal boolean not null default false,
  -- Until then, the owner of the partition that the endpoint has left may have
  -- requests in flight. No operator can end this part of `not_before`.
  handover_until   timestamptz,
  -- How much of the time since `suspended_since` was lost to faults on our side.
  -- It postpones `retire_at`.
  excused          interval not null default '0',
  -- `<=` on booleans means "implies".
  check ((state = 'suspended') <= (suspended_since is not null)),
  check (state in ('degraded', 'suspended') or trial_at is null)
);
-- The endpoints that are due for a probe or to be disabled.
create index endpoint_health_clock
  on postrider.endpoint_health (least(trial_at, retire_at))
  where least(trial_at, retire_at) is not null;
-- The releases that a partition's owner has to continue.
create index endpoint_health_releasing on postrider.endpoint_health (partition)
  where releasing;
-- The endpoints that `surplus_deliveries` looks at.
create index endpoint_health_holding on postrider.endpoint_health (endpoint)
  where intake = 'held' or state = 'suspended';
-- The API's lists of endpoints by health.
create index endpoint_health_state
  on postrider.endpoint_health (state, endpoint) where state <> 'healthy';
create index endpoint_health_paused on postrider.endpoint_health (endpoint)
  where paused;

-- One row that says when a delivering node last reached the database; see
-- `record_uptime`.
create table postrider.uptime (
  -- In the key for the same reason as `node_lease.beat`.
  step         bigint primary key check (step between 1 and 1e18::bigint),
  seen_at      timestamptz not null
               check (seen_at between '1970-01-01Z' and '9999-01-01Z'),
  -- The latest downtime.
  down_from    timestamptz check (down_from between '1970-01-01Z' and '9999-01-01Z'),
  down_until   timestamptz check (down_until between down_from and '9999-01-01Z'),
  -- Endpoints up to this id have had it added to `excused`. Null once all have.
  excused_upto bigint,
  check (excused_upto is null or num_nulls(down_from, down_until) = 0)
) with (autovacuum_vacuum_scale_factor = 0,
        autovacuum_vacuum_threshold = 200,
        autovacuum_analyze_threshold = 100000);

-- A change of an endpoint's health state or pause, written by a trigger. An
-- endpoint keeps its latest 100, for up to 30 days.
create table postrider.health_change (
  endpoint bigint not null references postrider.endpoint on delete cascade,
  id       bigint generated always as identity,
  at       timestamptz not null default now(),
  -- Each is a health state or `paused`.
  was      text not null,
  became   text not null,
  cause    text not null,
  origin   text not null,
  -- The `note` or `pause_note` of `endpoint_health`.
  reason   text not null,
  primary key (endpoint, id)
);
-- For deleting by age.
create index health_change_at on postrider.health_change (at);

-- Problems --------------------------------------------------------------------

-- The condition of an endpoint or source that is not ok; see core/condition.
-- The problem scan derives it from the other tables, and deletes it when the
-- subject is ok again.
create table postrider.problem (
  -- The subject (README: Totals and absent keys).
  endpoint   bigint not null default 0,
  source     text collate "C" not null default '',
  tenant     text collate "C" not null,
  -- Breaks ties in the order of the API's list.
  number     bigint generated always as identity,
  state      text collate "C" not null,
  cause      text collate "C" not null,
  -- Lower is worse.
  severity   smallint not null,
  since      timestamptz not null,
  -- Pending deliveries, or a source's failed and parked rows.
  waiting    bigint not null default 0 check (waiting between 0 and 1e12),
  -- What was dead-lettered, dropped or rejected after `since`.
  lost       bigint not null default 0 check (lost between 0 and 1e12),
  -- Counting stopped early, so those two are lower bounds.
  more       boolean not null default false,
  -- The last failure, such as `HTTP 503`.
  detail     text not null default '',
  -- The id of the delivery that blocks a strict stream.
  blocked_by text not null default '',
  checked_at timestamptz not null default now(),
  -- When the oldest pending delivery reaches its maximum age.
  retry_until     timestamptz,
  -- By an operator. It is cleared when the state changes.
  acknowledged_at timestamptz,
  primary key (endpoint, source, tenant)
) with (fillfactor = 50, autovacuum_vacuum_scale_factor = 0.2);
create index problem_tenant on postrider.problem (tenant);

-- One row, seeded by a migration, with the progress of the problem scan.
create table postrider.problem_scan (
  id             boolean primary key default true check (id),
  scanned_at     timestamptz,
  -- Of the last scan that left no suspect unchecked.
  completed_at   timestamptz,
  next_at        timestamptz not null default now(),
  -- Where the search for old deliveries continues; 0 starts over.
  after_endpoint bigint not null default 0
) with (fillfactor = 20, autovacuum_analyze_threshold = 100000);

-- Missed events ---------------------------------------------------------------

-- The stored count of what a recovery of the endpoint would send; see
-- store/catalog/problems/missed_scan.hpp. A row is deleted with its endpoint, or
-- once it has nothing to count or remember.
create table postrider.missed (
  endpoint         bigint primary key,
  tenant           text collate "C" not null,
  count            bigint not null default 0 check (count between 0 and 1e12),
  -- The part of `count` that waits for a retry.
  retries          bigint not null default 0 check (retries between 0 and 1e12),
  -- Counting stopped early, so those two are lower bounds.
  more             boolean not null default false,
  -- When the oldest of the others was accepted, and how long retention keeps all.
  since            timestamptz,
  kept_until       timestamptz,
  counted_at       timestamptz,
  changed_at       timestamptz not null default now(),
  -- Whatever is missed ended between these, and nothing did if the first is null.
  ended_from       timestamptz,
  ended_until      timestamptz,
  -- What ended before this time is not missed.
  dismissed_before timestamptz,
  -- When to count again. A time that is days ago gives it priority.
  due_at           timestamptz not null default now(),
  -- It is not counted before then, because of what the last count cost.
  rested_at        timestamptz not null default now(),
  -- When a recovery was requested that has not started.
  recover_at       timestamptz
) with (fillfactor = 70, autovacuum_vacuum_scale_factor = 0.1);
create index missed_tenant on postrider.missed (tenant);
create index missed_due on postrider.missed (due_at);
create index missed_recover on postrider.missed (recover_at)
  where recover_at is not null;

-- A request to count an endpoint again. Appending here locks no row of `missed`,
-- and a count that is running cannot overwrite it. The next scan deletes it.
create table postrider.missed_change (
  endpoint    bigint not null,
  -- Set if deliveries ended then, in a transaction that committed much later.
  ended_from  timestamptz,
  ended_until timestamptz
);
alter table postrider.missed_change replica identity full;

-- One row, seeded by a migration, with the progress of the scan for missed events.
create table postrider.missed_scan (
  id         boolean primary key default true check (id),
  -- It has read every attempt that was recorded before this time.
  ended_upto timestamptz not null default 'epoch',
  -- `missed_rules::budget::full_at`.
  rested_at  timestamptz not null default now()
) with (fillfactor = 20, autovacuum_analyze_threshold = 100000);
