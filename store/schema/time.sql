-- Milliseconds since 1970, clamped to the years 1 to 9999, so that one row with
-- a time such as 'infinity' cannot fail a query.
create or replace function postrider.epoch_ms(moment timestamptz) returns bigint
language sql stable parallel safe as $$
  select case when moment < '0001-01-01 00:00+00' then -62135596800000
              when moment >= '10000-01-01 00:00+00' then 253402300799999
              else floor(extract(epoch from moment) * 1000)::bigint end
$$;

-- Milliseconds from now(), clamped to a century either way, which a node can add
-- to a nanosecond clock.
create or replace function postrider.ms_until(moment timestamptz) returns bigint
language sql stable parallel safe as $$
  select case when moment < now() - interval '876000 h' then -3153600000000
              when moment > now() + interval '876000 h' then 3153600000000
              else (extract(epoch from moment - now()) * 1000)::bigint end
$$;

-- A time as the API writes it, whatever the session's time zone.
create or replace function postrider.rfc3339(at timestamptz) returns text
language sql stable strict as $$
  select to_char(at at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"')
$$;

create or replace function postrider.utc_day() returns date
language sql stable parallel safe as $$
  select (now() at time zone 'UTC')::date
$$;

-- The lowest event id of a moment, which is clamped to the years 1970 to 9999.
create or replace function postrider.uuid_at(moment timestamptz) returns uuid
language sql immutable strict parallel safe as $$
  select (lpad(to_hex(greatest(postrider.epoch_ms(moment), 0)), 12, '0')
          || repeat('0', 20))::uuid
$$;
