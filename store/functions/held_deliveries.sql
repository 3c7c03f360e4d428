-- An endpoint's first `most` held deliveries.
create or replace function postrider.held_deliveries(endpoint bigint, most int)
returns setof postrider.delivery
language sql stable as $$
  select * from postrider.delivery as d
  where d.endpoint = $1 and d.due_at = 'infinity'
    /*citus: and d.partition = any(homes) */
  order by d.id + 0 limit $2
$$;
