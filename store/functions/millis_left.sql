create or replace function postrider.millis_left(until timestamptz) returns bigint
language sql volatile as $$
  select (date_part('epoch', until - clock_timestamp()) * 1000)::bigint
$$;
