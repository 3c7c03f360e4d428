-- A retrying, held or blocked delivery before `place` in a strict stream. The
-- endpoint's own are tried first, which saves looking up its group.
create or replace function postrider.blocker_of(
  endpoint bigint, stream bigint, place bigint) returns bigint
language plpgsql stable as $$
#variable_conflict use_variable
begin
  return (select b.id from postrider.strict_members(endpoint) as m
          cross join lateral (
            select d.id from postrider.delivery as d
            where -d.endpoint = -m.member and d.stream = stream
              and coalesce(d.stream_order, d.id * 16384) < place
              and d.due_at is not null and d.overtaken is null
            order by coalesce(d.stream_order, d.id * 16384) desc limit 1) as b
          limit 1);
end $$;
