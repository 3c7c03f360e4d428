-- The oldest open delivery's event, for up to `most` endpoints above `after`.
create or replace function postrider.first_deliveries(after bigint, most int)
returns table (endpoint bigint, event uuid)
language sql stable as $$
  /*plain*/
  with recursive heads as (
    (select d.endpoint, d.event from postrider.delivery as d
     where d.endpoint > $1 order by d.endpoint, d.id + 0 limit 1)
    union all
    select n.* from heads as h cross join lateral (
      select d.endpoint, d.event from postrider.delivery as d
      where d.endpoint > h.endpoint order by d.endpoint, d.id + 0 limit 1) as n)
  select * from heads limit $2
  /*end*/
  /*citus:
  select d.endpoint, min(d.event::text collate "C")::uuid
  from postrider.delivery as d where d.endpoint > $1
  group by d.endpoint order by d.endpoint limit $2 */
$$;
