-- With 7305453, the advisory lock on the ordering settings of an endpoint and
-- its order group. There are few, so that no transaction fills the lock table.
create or replace function postrider.ordering_lock_key(endpoint bigint)
returns int
language sql stable as $$
  select (coalesce(e.group_id, e.id) % 256)::int
  from postrider.endpoint as e where e.id = $1
$$;
