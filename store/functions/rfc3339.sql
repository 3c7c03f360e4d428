-- A time as the API writes it, whatever the session's time zone.
create or replace function postrider.rfc3339(at timestamptz) returns text
language sql stable strict as $$
  select to_char(at at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"')
$$;
