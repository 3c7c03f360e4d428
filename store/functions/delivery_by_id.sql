create or replace function postrider.delivery_by_id(home smallint, id bigint)
returns setof postrider.delivery
language sql stable rows 1 as $$
  select * from postrider.delivery as d where d.partition = $1 and d.id = $2
$$;
