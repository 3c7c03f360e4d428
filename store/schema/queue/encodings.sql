-- The encodings of ../README.md. Each is one expression without settings, so that
-- the planner inlines it and finds the indexes on that expression.

-- In UTC it is immutable, which Citus requires of a function in an update.
create or replace function postrider.blocked_due_at(
  blocked_at timestamptz) returns timestamptz
language sql immutable parallel safe as $$
  select timezone('UTC', timezone('UTC', $1) + interval '43800000 h')
$$;

create or replace function postrider.stream_position(
  stream_order bigint, id bigint) returns bigint
language sql immutable parallel safe as $$ select coalesce($1, $2 * 16384) $$;

create or replace function postrider.immediate_stream(id bigint) returns bigint
language sql immutable parallel safe as $$ select -$1 $$;

create or replace function postrider.scheduled_as(
  id bigint, partition bigint) returns bigint
language sql immutable parallel safe as $$ select $1 * 256 + $2 $$;

create or replace function postrider.public_number(
  scheduled_as bigint, id bigint) returns bigint
language sql immutable parallel safe as $$ select coalesce($1 / 256, $2) $$;

create or replace function postrider.public_partition(
  scheduled_as bigint, partition smallint) returns int
language sql immutable parallel safe as $$ select coalesce($1 % 256, $2)::int $$;

create or replace function postrider.with_uncounted_attempts(
  max_attempts smallint, attempts int) returns int
language sql immutable parallel safe as $$ select coalesce($1, 0) - $2 $$;

create or replace function postrider.withdrawn_id(entry bigint) returns bigint
language sql immutable parallel safe as $$ select abs($1) $$;

create or replace function postrider.erasure_entry(id bigint) returns bigint
language sql immutable parallel safe as $$ select -$1 $$;

create or replace function postrider.has_erasure(withdrawn bigint[]) returns boolean
language sql immutable parallel safe as $$ select 0 > any($1) $$;

create or replace function postrider.block_of(id bigint) returns bigint
language sql immutable parallel safe as $$ select $1 >> 12 $$;
