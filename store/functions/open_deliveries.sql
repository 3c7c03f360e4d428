-- An endpoint's first `most` open deliveries from the id `first` on.
create or replace function postrider.open_deliveries(
  endpoint bigint, first bigint, most int) returns setof postrider.delivery
language sql stable as $$
  select * from postrider.delivery as d
  where d.endpoint = $1 and d.id + 0 >= $2
    /*citus: and d.partition = any(homes) */
  order by d.id + 0 limit $3
$$;
