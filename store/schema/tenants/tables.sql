-- A customer or application that owns endpoints and events. A migration seeds
-- the tenant `postrider`, whose events are the operational events.
create table postrider.tenant (
  id             text collate "C" primary key,
  name           text not null default '',
  created_at     timestamptz not null default now(),
  updated_at     timestamptz not null default now(),
  -- Requests in flight and per second, on each node. Null, here and in
  -- `ingest_rate` and `daily_bytes`, means the node's configuration.
  max_in_flight  int check (max_in_flight between 1 and 100000),
  rate           double precision check (rate > 0 and rate <= 1000000),
  -- For optimistic locking in the API.
  version        bigint not null default 1,
  -- Events per second that each node accepts.
  ingest_rate    double precision check (ingest_rate between 0.001 and 1000000),
  -- The quota of payload bytes per UTC day.
  daily_bytes    bigint check (daily_bytes between 1 and 1125899906842624),
  -- Stored for Svix clients.
  metadata       jsonb,
  -- A configuration file declares it, so `apply --prune` may delete it.
  managed        boolean not null default false,
  -- The quota of events per UTC month; null means none.
  monthly_events int,
  -- The e-mail addresses that are told of incidents.
  contacts       text[] not null default '{}',
  -- In seconds; 0 means until delivered, and null `retention.payloads`.
  payload_lifetime int
);
alter table postrider.tenant
  -- The rule of core/names.cpp.
  add constraint tenant_id_check check (
    id ~ '^[A-Za-z0-9_.:-]+$' and length(id) <= 256
    and id not in ('.', '..')) not valid,
  add check (monthly_events > 0) not valid,
  add check (payload_lifetime >= 0) not valid;
-- Nodes poll for the few tenants that have limits of their own.
create index tenant_ingest_rate on postrider.tenant (id)
  where ingest_rate is not null;
create index tenant_delivery_limits on postrider.tenant (id)
  where max_in_flight is not null or rate is not null;
create index tenant_daily_bytes on postrider.tenant (id)
  where daily_bytes is not null;
create index tenant_monthly_events on postrider.tenant (id)
  where monthly_events is not null;
create index tenant_payload_lifetime on postrider.tenant (id)
  where payload_lifetime is not null;

-- A tenant id that was deleted or has been used again. It keeps a new tenant
-- from inheriting anything (README: Deleted tenants). Retention deletes the row
-- once no event is older than `first_event`.
create table postrider.tenant_reuse (
  tenant       text collate "C" primary key,
  -- Events below this id belong to a deleted tenant.
  first_event  uuid,
  -- Until then, nodes may have the deleted tenant's keys or limits cached.
  cached_until timestamptz
);

-- Quotas ----------------------------------------------------------------------

-- The payload bytes that a tenant with a daily quota has sent in a UTC day.
-- Each node adds its share every few seconds. Kept for 8 days.
create table postrider.daily_bytes (
  tenant text collate "C" not null
         references postrider.tenant on delete cascade,
  day    date not null,
  bytes  bigint not null,
  primary key (tenant, day)
) with (fillfactor = 70);
-- For reading today's usage, and for deleting by age.
create index daily_bytes_day on postrider.daily_bytes (day);

-- The events of a tenant with a monthly quota, in the last month in which it
-- had any. Nodes add to it as to `daily_bytes`. Deleted a month after that
-- month has ended.
create table postrider.monthly_events (
  tenant text collate "C" primary key
         references postrider.tenant on delete cascade,
  -- The first day of the month.
  month  date not null,
  events bigint not null
) with (fillfactor = 70);

-- Access ----------------------------------------------------------------------

-- An API key other than the one in the configuration. Revoking it deletes it.
create table postrider.api_key (
  id         bigint generated always as identity primary key,
  public_id  uuid not null unique,
  -- The SHA-256 of the key, which is not stored itself.
  digest     bytea not null unique check (octet_length(digest) = 32),
  name       text not null default '',
  scopes     text[] not null check (
               cardinality(scopes) > 0
               and scopes <@ array['ingest', 'read', 'manage', 'admin']),
  -- Null means all tenants.
  tenant     text collate "C" references postrider.tenant on delete cascade,
  created_at timestamptz not null default now(),
  expires_at timestamptz,
  check (tenant is null or not 'admin' = any(scopes))
);
create index api_key_tenant on postrider.api_key (tenant);

-- One row, seeded by a migration, that counts changes to `api_key`. It works
-- like `event_type_generation`.
create table postrider.api_key_generation (
  only_row   boolean primary key default true check (only_row),
  generation bigint not null default 0
);

-- A token for the customer portal. Unlike API keys, these are not cached.
-- Retention deletes the expired ones.
create table postrider.portal_link (
  id         bigint generated always as identity primary key,
  public_id  uuid not null unique,
  -- The SHA-256 of the token.
  digest     bytea not null unique check (octet_length(digest) = 32),
  tenant     text collate "C" not null
             references postrider.tenant on delete cascade,
  read_only  boolean not null,
  -- The caller's label for revoking links together; may be empty.
  session    text not null,
  -- Also marks revocation (README: Infinite times).
  expires_at timestamptz not null
);
-- For revoking a tenant's links and limiting their number.
create index portal_link_tenant on postrider.portal_link (tenant, id);
-- For retention.
create index portal_link_expiry on postrider.portal_link (expires_at);

-- The response to an API request with an Idempotency-Key, so that a duplicate
-- gets the same one. Events use `event_key` instead. Kept for 24 hours, or less
-- if there are over a million.
create table postrider.kept_answer (
  -- A tenant (README: Totals and absent keys).
  caller      text collate "C" not null,
  key         text collate "C" not null,
  -- A hash of the request, which tells a duplicate from a conflict.
  fingerprint bytea not null,
  began_at    timestamptz not null default now(),
  -- Encrypted, since it may show a secret. Null while the request runs.
  answer      bytea,
  primary key (caller, key)
);
-- For deleting the oldest.
create index kept_answer_age on postrider.kept_answer (began_at);

-- A change that someone made, written in the transaction of that change.
-- Retention deletes entries by age.
create table postrider.audit_log (
  id      bigint generated always as identity primary key,
  at      timestamptz not null default now(),
  -- The public id of a key, `configuration` or `command_line`.
  actor   text collate "C" not null,
  -- The name of the key or account, the client's address and the request id.
  name    text not null default '',
  address text not null default '',
  request text not null default '',
  -- Such as `endpoint.changed`.
  action  text collate "C" not null,
  -- The public id of what was changed.
  object  text collate "C" not null,
  tenant  text collate "C",
  -- The fields that differ, without secrets.
  before  jsonb,
  after   jsonb
);
-- The list is ordered by time, and each of its filters has an index.
create index audit_log_at on postrider.audit_log (at, id);
create index audit_log_actor on postrider.audit_log (actor, at, id);
create index audit_log_action on postrider.audit_log (action, at, id);
create index audit_log_object on postrider.audit_log (object, at, id);
create index audit_log_tenant on postrider.audit_log (tenant, at, id);

-- Notifications ---------------------------------------------------------------
-- store/notifications writes these. They have no foreign keys, so that it never
-- waits for a change to a tenant or endpoint. Readers skip deleted ones.

-- An endpoint's outage, derived from `problem`. The row is deleted when the
-- incident is resolved or closed.
create table postrider.incident (
  endpoint    bigint primary key,
  -- Names the incident in its operational events.
  id          uuid not null default gen_random_uuid(),
  -- The latest announcement: `opened`, `disabling` or `disabled`, and `pending`
  -- before the first.
  stage       text collate "C" not null default 'pending',
  -- When the problem began, and when a node first saw it.
  since       timestamptz not null,
  seen_at     timestamptz not null default now(),
  -- Set while the endpoint is neither failing, paused nor disabled, and the
  -- platform has no fault that affects it.
  quiet_since timestamptz,
  -- When a quiet endpoint was last searched for a success.
  checked_at  timestamptz
);

-- When an endpoint's missed events were last announced, by themselves or with
-- the end of an incident. Deleted after a day if none is left.
create table postrider.missed_announcement (
  endpoint     bigint primary key,
  announced_at timestamptz not null default now(),
  -- Its `missed.count` at that time.
  count        bigint not null
);

-- The latest announcement about an endpoint whose tenant has contacts, from
-- which e-mails are composed. Deleted by age.
create table postrider.notice (
  endpoint    bigint primary key,
  -- New with each announcement. One node writes at a time, so ids rise in
  -- commit order.
  id          bigint generated always as identity,
  tenant      text collate "C" not null,
  -- `failing`, `blocked`, `disabling`, `disabled`, `recovered` or `missed`.
  kind        text collate "C" not null,
  -- Sentences for the e-mail.
  cause       text not null,
  remedy      text not null,
  -- The deliveries that wait or were lost; a lower bound if `more` is set. Only
  -- older nodes read these: a mail takes its counts from `problem` and `missed`.
  affected    bigint not null,
  more        boolean not null,
  since       timestamptz not null,
  disables_at timestamptz,
  created_at  timestamptz not null default now()
);
-- The notices that a recipient has not been sent.
create index notice_tenant on postrider.notice (tenant, id);
-- For deleting by age.
create index notice_created on postrider.notice (created_at);

-- A contact's position in its tenant's notices. Deleted when its latest notice
-- is too old to send.
create table postrider.recipient (
  tenant       text collate "C" not null,
  address      text collate "C" not null,
  -- The ids of the last notice that was mailed and of the latest one.
  sent_through bigint not null,
  last_notice  bigint not null,
  -- When `last_notice` was set.
  noticed_at   timestamptz not null default now(),
  -- No e-mail before then, because of the minimum interval, a backoff or
  -- another node's attempt.
  due_at       timestamptz not null,
  -- Consecutive failures to send.
  failures     int not null default 0,
  primary key (tenant, address)
);
-- The next e-mail to send.
create index recipient_due on postrider.recipient (due_at)
  where sent_through < last_notice;
-- For deleting by age.
create index recipient_noticed on postrider.recipient (noticed_at);

-- Imports and Svix names ------------------------------------------------------

-- What an imported endpoint was called at its origin. The row outlasts the
-- endpoint's deletion, so that a repeated import does not bring it back.
create table postrider.imported_endpoint (
  tenant   text collate "C" not null,
  -- Its id there, or else `url ` and a digest.
  key      text collate "C" not null,
  endpoint bigint not null unique
           references postrider.endpoint on delete cascade,
  primary key (key, tenant)
);

-- The id that Svix gave to an application that was imported as a tenant.
create table postrider.imported_application (
  id     text collate "C" primary key,
  tenant text collate "C" not null unique
         references postrider.tenant on delete cascade
);

-- The uid that a Svix client has given an application. Without a row, the uid
-- is the tenant's id, unless that was generated (`app_…`) or is an imported id.
create table postrider.application_uid (
  tenant text collate "C" primary key
         references postrider.tenant on delete cascade,
  -- Null if the client has removed it.
  uid    text collate "C" unique
);

-- Declared resources ----------------------------------------------------------
-- These tell a node with an outdated configuration file from one whose file was
-- rolled back; see store/catalog/declared/definition_history.hpp.

-- The definitions that files have given a tenant, endpoint or other resource,
-- as keyed hashes. A row outlives its resource, so that an older file does not
-- create it again.
create table postrider.config_definition (
  -- Its kind and name.
  resource text collate "C" primary key,
  -- The current definition, hashed with each master key. Empty after pruning.
  applied  bigint[] not null,
  -- The latest 200 hashes, newest first.
  known    bigint[] not null
);

-- What a node's file declared when it was last applied. The latest 256 rows are
-- kept.
create table postrider.config_source (
  -- The node's name, a colon and the file's absolute path.
  name     text collate "C" primary key,
  -- Hashes as in `config_definition`.
  declared bigint[] not null,
  seen_at  timestamptz not null default now()
);
