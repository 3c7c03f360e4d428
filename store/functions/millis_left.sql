create or replace function postrider.millis_left(until timestamptz) returns bigint
language sql volatile as $$
  select (extract(epoch from until - clock_timestamp()) * 1000)::bigint
$$;
