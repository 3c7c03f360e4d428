create or replace function postrider.schema_fault(rule jsonb, value jsonb) returns text[]
language plpgsql immutable parallel safe as $$
declare
  -- The empty path detoasts the value once, instead of on every access.
  rules jsonb := rule #> '{}';
  payload jsonb := value #> '{}';
  is_table boolean := rules -> 0 = '2';
  result postrider.schema_result;
begin
  result := schema_walk(
    rules, case when is_table then '1' else rules end, payload, 1, false,
    case when is_table or rules #>> '{0,3}' = 'metered'
         then least(250000 + 32 * pg_column_size(payload)::int8, 2000000)
         else 9223372036854775807 end);
  return result.fault;
end $$;
