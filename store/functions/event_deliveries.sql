-- An event's open and ended deliveries to one endpoint, with ids from `first` to
-- `last`. One that was retried through the API can appear more than once.
create or replace function postrider.event_deliveries(
  endpoint bigint, event uuid, first bigint, last bigint) returns setof bigint
language sql stable rows 1 as $$
  select d.delivery from postrider.attempt as d
  where d.endpoint = $1 and d.final and d.delivery between $3 and $4
    and d.event = $2
    /*citus: and d.partition = any(homes) */
  union all
  select d.deliveries[array_position(d.events, $2)] from postrider.success as d
  where d.endpoint = $1 and d.block between $3 >> 12 and $4 >> 12
    and $2 = any(d.events)
    /*citus: and d.partition = any(homes) */
  union all
  select d.id from postrider.delivery as d
  where d.endpoint = $1 and d.id + 0 between $3 and $4 and d.event = $2
    /*citus: and d.partition = any(homes) */
$$;
