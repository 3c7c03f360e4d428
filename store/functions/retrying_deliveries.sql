-- An endpoint's first `most` retries that are due after a time.
create or replace function postrider.retrying_deliveries(
  endpoint bigint, after timestamptz, most int) returns setof postrider.delivery
language sql stable as $$
  select * from postrider.delivery as d
  where d.endpoint + 0 = $1 and d.state = 'retrying' and d.due_at > $2
    /*citus: and d.partition = any(homes) */
  order by d.due_at limit $3
$$;
