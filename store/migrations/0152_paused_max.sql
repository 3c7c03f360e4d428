create or replace function postrider.surplus_deliveries(
  partitions smallint[], most int, paused_max int)
returns table (home smallint, id bigint, reason text)
language plpgsql
set search_path = postrider, pg_temp
set enable_seqscan = off
set enable_bitmapscan = off
set jit = off as $$
#variable_conflict use_column
declare
  one record;
  surplus bigint;
  total int := 0;
  many int;
  /*citus: homes smallint[]; */
begin
  for one in
    select h.endpoint,
           (select case when h.state <> 'healthy' or paused_max = 1000000
                        then h.held_max
                        when h.paused then paused_max
                        -- Resumed or enabled: either limit may have applied.
                        else greatest(h.held_max, paused_max) end
            from endpoint as e
            where e.id = h.endpoint
              and e.retry not like '%attempts=unlimited%') as held_max
    from endpoint_health as h
    where (h.intake = 'held' or h.state = 'suspended')
      and (partitions is null or h.partition = any(partitions))
    order by h.endpoint
  loop
    -- Ids that lie close together can't be many rows: nothing is counted then.
    surplus := null;
    /*citus: homes := partitions_of(one.endpoint); */
    if (select max(w.id) - min(w.id) >= one.held_max
        from ((select d.id from delivery as d
               where d.endpoint = one.endpoint and d.due_at = 'infinity'
                 /*citus: and d.partition = any(homes) */
               order by (d.id + 0) limit 1)
              union all
              (select d.id from delivery as d
               where d.endpoint = one.endpoint and d.due_at = 'infinity'
                 /*citus: and d.partition = any(homes) */
               order by (d.id + 0) desc limit 1)) as w) then
      select d.id into surplus from delivery as d
      where d.endpoint = one.endpoint and d.due_at = 'infinity'
        /*citus: and d.partition = any(homes) */
      order by (d.id + 0) desc offset one.held_max limit 1;
    end if;
    return query
      select o.partition, o.id,
             case when o.deadline <= now() then 'expired' else 'evicted' end
      from held_deliveries(one.endpoint, most) as o
      where o.deadline <= now() or o.id <= surplus;
    get diagnostics many = row_count;
    total := total + many;
    exit when total >= most;
  end loop;
end $$;

create or replace function postrider.surplus_deliveries(
  partitions smallint[], most int)
returns table (home smallint, id bigint, reason text)
language sql as $$
  select * from postrider.surplus_deliveries($1, $2, 1000000)
$$;

revoke execute on all functions in schema postrider from public;
