-- The endpoints that have had a dead letter since a time.
create or replace function postrider.dead_lettered_endpoints(since timestamptz)
returns table (endpoint bigint)
language sql stable as $$
  select distinct a.endpoint from postrider.attempt as a
  where a.outcome <> 'succeeded' and a.at >= $1
    and a.outcome = 'failed' and a.final
$$;
