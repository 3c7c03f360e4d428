-- When these were replaced or left is not known, so their time starts now.
update postrider.endpoint_url as u set replaced_at = now()
where replaced_at is null
  and exists (select from postrider.endpoint_url as later
              where later.endpoint = u.endpoint and later.version > u.version);

-- Reads one index entry for each scope, however many streams it has.
with recursive counted (scope) as (
  select min(scope) from postrider.stream_counter
  union all
  select (select min(c.scope) from postrider.stream_counter as c
          where c.scope > counted.scope)
  from counted where scope is not null)
insert into postrider.retired_scope (scope)
select scope from counted where scope is not null
union
select scope from postrider.stream_floor
except
select coalesce(group_id, id) from postrider.endpoint where deleted_at is null
on conflict do nothing;
