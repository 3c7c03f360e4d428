-- A retrying, held or blocked delivery before `place` in a strict stream. The
-- endpoint's own are tried first, which saves looking up its group.
create or replace function postrider.blocker_of(
  endpoint bigint, stream bigint, place bigint) returns bigint
language plpgsql stable as $$
#variable_conflict use_variable
declare
  member bigint;
  blocker bigint;
begin
  for member in
    select m.member
    from /*citus: postrider.coordinator, */ postrider.strict_members(endpoint) as m
  loop
    select d.id into blocker from postrider.delivery as d
    where -d.endpoint = -member and d.stream = stream
      and coalesce(d.stream_order, d.id * 16384) < place
      and d.due_at is not null and d.overtaken is null
    order by coalesce(d.stream_order, d.id * 16384) desc limit 1;
    exit when found;
  end loop;
  return blocker;
end $$;
