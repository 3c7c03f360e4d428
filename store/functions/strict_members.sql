-- The endpoints whose failed deliveries block those of this endpoint: the strict
-- members of its order group, and itself.
create or replace function postrider.strict_members(endpoint bigint)
returns table (member bigint)
language sql stable rows 2 as $$
  select $1
  union all
  select m.id
  from postrider.endpoint as e
  cross join lateral (
    select * from postrider.endpoint as m
    where m.group_id = e.group_id and m.deleted_at is null offset 0) as m
  where e.id = $1 and e.group_id is not null and m.id <> $1
    and m.ordering = 'strict' and e.ordering = 'strict'
$$;
