-- Blocks the held deliveries that follow a blocked one, so that the search for
-- a circuit breaker probe does not try them one by one.
create or replace function postrider.block_held(
  endpoint bigint, stream bigint, place bigint) returns int
language sql
set enable_seqscan = off
set enable_bitmapscan = off as $$
  with followers as materialized (
    select d.partition, d.id, coalesce(d.blocked_at, now()) as blocked_at,
           coalesce(d.blocked_at, now()) + interval '43800000 h' as due_at
    from postrider.delivery as d
    where -d.endpoint = -$1 and d.stream = $2
      and coalesce(d.stream_order, d.id * 16384) > $3
      and d.due_at is not null and d.overtaken is null
    order by coalesce(d.stream_order, d.id * 16384) limit 1000
    /*plain*/ for no key update skip locked /*end*/
  ), blocked as (
    update postrider.delivery as d
    set state = 'retrying', blocked_at = f.blocked_at, due_at = f.due_at
    from followers as f
    where d.partition = any(array[f.partition]) and d.id = f.id
      and d.state = 'held'
    returning 1)
  select count(*)::int from blocked
$$;
