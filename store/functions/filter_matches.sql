-- Evaluates a compiled filter. Null if that would take over two million
-- comparisons: PostgreSQL keeps memory for each one until the last is done.
create or replace function postrider.filter_matches(
  predicate jsonpath, cost jsonb, body jsonb, variables jsonb) returns boolean
language plpgsql immutable as $$
declare
  path text;
  per_value jsonb;
  total numeric := 0;
begin
  for path, per_value in select * from jsonb_each(cost) loop
    total := total + per_value::numeric * jsonb_array_length(
      jsonb_path_query_array(body, (path || '.size()')::jsonpath, variables));
    if total > 2000000 then
      return null;
    end if;
  end loop;
  return jsonb_path_match(body, predicate, variables, true) is true;
exception when others then
  return null;
end $$;
