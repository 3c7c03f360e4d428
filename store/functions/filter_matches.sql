-- Evaluates a compiled filter. Null if that would take over two million
-- comparisons: PostgreSQL keeps memory for each one until the last is done.
--
-- If an event's type and its former type give different results, the filter
-- names one of them, to include or to exclude it. That name decides, so the
-- result is the opposite of that for a type which the filter does not name.
create or replace function postrider.filter_matches(
  predicate jsonpath, cost jsonb, body jsonb, variables jsonb) returns boolean
language plpgsql immutable as $$
declare
  path text;
  per_value jsonb;
  total numeric := 0;
  matches boolean;
begin
  for path, per_value in select * from jsonb_each(cost) loop
    total := total + per_value::numeric * jsonb_array_length(
      jsonb_path_query_array(body, (path || '.size()')::jsonpath, variables));
    if total > 2000000 then
      return null;
    end if;
  end loop;
  matches := jsonb_path_match(body, predicate, variables, true) is true;
  if not variables ? 'former_type' then
    return matches;
  end if;
  variables := jsonb_set(variables, '{type}', variables -> 'former_type');
  if matches = (jsonb_path_match(body, predicate, variables, true) is true) then
    return matches;
  end if;
  variables := jsonb_set(variables, '{type}', '" "');
  return jsonb_path_match(body, predicate, variables, true) is not true;
exception when others then
  return null;
end $$;
