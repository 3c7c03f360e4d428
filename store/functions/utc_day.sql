create or replace function postrider.utc_day() returns date
language sql stable parallel safe as $$
  select (now() at time zone 'UTC')::date
$$;
