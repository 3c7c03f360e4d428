-- `names` is a type as for `patterns_of`. For an event with chosen endpoints it
-- ends with two spaces, `@` and their keys: `order.paid  @{4,7}`. Events with the
-- same tenant and `names` therefore have the same routes.
create or replace function postrider.event_routes(tenant text, names text)
returns table (endpoint bigint, partition smallint, by_event boolean,
               max_age interval, intake text, predicate jsonpath)
language sql stable rows 1 as $$
  select * from postrider.routes_of($1, $2) where strpos($2, '@') = 0
  union all
  select * from postrider.directed_routes($1, split_part($2, '@', 2))
  where strpos($2, '@') > 0
$$;
