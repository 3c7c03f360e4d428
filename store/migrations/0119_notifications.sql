alter table postrider.tenant add column contacts text[] not null default '{}';

-- These tables have no foreign keys, so that they never wait for a change to a
-- tenant or endpoint. Readers skip the rows of deleted ones.

-- An endpoint's trouble, from its first failure until it works again.
create table postrider.incident (
  endpoint    bigint primary key,
  id          uuid not null default gen_random_uuid(),
  -- The latest announcement; `pending` before the first.
  stage       text collate "C" not null default 'pending',
  since       timestamptz not null,
  seen_at     timestamptz not null default now(),
  -- Set while the endpoint is neither failing, paused nor disabled.
  quiet_since timestamptz,
  -- When a quiet endpoint was last searched for a success.
  checked_at  timestamptz
);

-- The latest announcement of each endpoint whose tenant has contacts. One node
-- at a time writes them, so ids rise in commit order.
create table postrider.notice (
  endpoint    bigint primary key,
  id          bigint generated always as identity,
  tenant      text collate "C" not null,
  kind        text collate "C" not null,
  cause       text not null,
  remedy      text not null,
  affected    bigint not null,
  more        boolean not null,
  since       timestamptz not null,
  disables_at timestamptz,
  created_at  timestamptz not null default now()
);
create index notice_tenant on postrider.notice (tenant, id);
create index notice_created on postrider.notice (created_at);

-- A contact's position in its tenant's notices.
create table postrider.recipient (
  tenant       text collate "C" not null,
  address      text collate "C" not null,
  sent_through bigint not null,
  last_notice  bigint not null,
  noticed_at   timestamptz not null default now(),
  -- No mail before this: the interval, a backoff or another node's attempt.
  due_at       timestamptz not null,
  failures     int not null default 0,
  primary key (tenant, address)
);
create index recipient_due on postrider.recipient (due_at)
  where sent_through < last_notice;
create index recipient_noticed on postrider.recipient (noticed_at);
