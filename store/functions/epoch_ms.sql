-- Milliseconds since 1970, clamped to the years 1 to 9999, so that one row with
-- a time such as 'infinity' cannot fail a query.
create or replace function postrider.epoch_ms(moment timestamptz) returns bigint
language sql stable parallel safe as $$
  select case when moment < '0001-01-01 00:00+00' then -62135596800000
              when moment >= '10000-01-01 00:00+00' then 253402300799999
              else floor(extract(epoch from moment) * 1000)::bigint end
$$;
