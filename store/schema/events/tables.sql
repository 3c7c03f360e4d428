-- An accepted event or command, with its payload. Publishing inserts it, and
-- only an erasure changes it later. There is one partition per UTC day, such as
-- `event_20261129`, and no default partition; see `make_partition`. Retention
-- reduces an expired day to the events that open deliveries and retained dead
-- letters need, and drops it once there are none.
create table postrider.event (
  -- A UUIDv7, which also gives the time of acceptance (README: Event ids).
  id               uuid primary key,
  tenant           text collate "C" not null,
  -- A command must have exactly one receiver.
  kind             text collate "C" not null
                   check (kind in ('event', 'command')),
  type             text collate "C" not null,
  -- The idempotency key (README: Idempotency keys).
  key              text collate "C",
  content_type     text not null,
  -- The producer's headers, as an array of {name, value}.
  headers          jsonb,
  ordering_key     text,
  correlation_id   text,
  producer         text,
  schema_version   text,
  -- The W3C trace context that the spans of its attempts continue.
  traceparent      text,
  occurred_at      timestamptz,

  -- The deliveries that publishing created have ids in this range, among those
  -- of other events, so `delivery` and `attempt` need no index by event. Later
  -- deliveries are listed in `replayed`.
  first_delivery   bigint,
  last_delivery    bigint,
  -- How many publishing created. A duplicate request reports the same number.
  deliveries       int not null,

  -- On a server without LZ4 it has `storage external` and is not compressed.
  payload          bytea compression lz4 not null,
  -- When the payload was emptied and the headers were removed.
  erased_at        timestamptz,
  deliver_at       timestamptz,
  expires_at       timestamptz,
  -- A second name that subscriptions match: the name that a source converted to
  -- `type`, or the type that an earlier release would have given the event.
  original_type    text collate "C",
  -- An array literal of endpoint ids, if the producer chose the receivers. A
  -- replay keeps to them.
  chosen_endpoints text
) partition by range (id);

-- An idempotency key that is in use. Concurrent duplicates collide on the
-- primary key, and the loser reports the winner's event. It is a table of its
-- own because a unique index on `event` would have to include the id. Retention
-- deletes keys by age.
create table postrider.event_key (
  tenant      text collate "C" not null,
  key         text collate "C" not null,
  event       uuid not null,
  -- A hash of the content, which tells a duplicate from a conflict.
  fingerprint bytea not null,
  created_at  timestamptz not null default now(),
  primary key (tenant, key)
) with (autovacuum_vacuum_scale_factor = 0.02,
        autovacuum_vacuum_threshold = 10000);
-- For retention.
create index event_key_created_at on postrider.event_key (created_at);

-- A registered event type, shared by all tenants. Publishing does not require
-- one.
create table postrider.event_type (
  name        text collate "C" primary key,
  description text not null default '',
  -- What happens to a payload that does not match the schema.
  validate    text not null default 'off'
              check (validate in ('off', 'warn', 'reject')),
  -- The JSON Schema as it was given.
  schema      json,
  -- The compiled schema. Nodes and `publish` both validate by it, so they
  -- agree.
  rules       jsonb check (jsonb_typeof(rules) = 'array'),
  -- The keywords of the schema that are not enforced.
  unchecked   text[] not null default '{}',
  -- An example payload.
  sample      json,
  -- Set by the trigger `event_type_stamp`.
  version     bigint not null,
  created_at  timestamptz not null default now(),
  updated_at  timestamptz not null default now(),
  -- These two are stored for Svix clients.
  archived    boolean not null default false,
  svix_fields json,
  -- A configuration file declares it, so `apply --prune` may delete it.
  managed     boolean not null default false,
  check ((schema is null) = (rules is null)),
  check (validate = 'off' or rules is not null)
);
-- The rule of core/names.cpp.
alter table postrider.event_type add constraint event_type_name_check check (
  length(name) <= 255 and name !~ '[^A-Za-z0-9_./:-]'
  and '.' || name || '.' not like '%..%') not valid;
-- Every validation reads the rules, so they are not compressed.
alter table postrider.event_type alter rules set storage external;

-- One row, seeded by a migration, that counts changes to `event_type`. A node
-- reloads its cache when the count differs. Writers queue for the row's lock,
-- so the counts commit in order.
create table postrider.event_type_generation (
  only_row   boolean primary key default true check (only_row),
  generation bigint not null default 0
);
