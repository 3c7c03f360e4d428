create or replace function postrider.receivers(tenants text[], types text[])
returns table (tenant text, type text, endpoint bigint, partition smallint,
               by_event boolean, max_age interval, intake text)
language sql stable rows 500 as $$
  select tenant, type, endpoint, partition, by_event, max_age, intake
  from postrider.routes($1, $2)
$$;
