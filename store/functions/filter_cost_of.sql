create or replace function postrider.filter_cost_of(endpoint bigint)
returns setof jsonb
language sql stable rows 1 as $$
  select e.filter_cost from postrider.endpoint as e where e.id = $1
$$;
