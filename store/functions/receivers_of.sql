create or replace function postrider.receivers_of(tenant text, type text)
returns table (endpoint bigint, partition smallint, by_event boolean,
               max_age interval, intake text)
language sql stable rows 1 as $$
  select endpoint, partition, by_event, max_age, intake
  from postrider.routes_of($1, $2)
$$;
