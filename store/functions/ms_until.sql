-- Milliseconds from now(), clamped to a century either way, which a node can add
-- to a nanosecond clock.
create or replace function postrider.ms_until(moment timestamptz) returns bigint
language sql stable parallel safe as $$
  select case when moment < now() - interval '876000 h' then -3153600000000
              when moment > now() + interval '876000 h' then 3153600000000
              else (extract(epoch from moment - now()) * 1000)::bigint end
$$;
