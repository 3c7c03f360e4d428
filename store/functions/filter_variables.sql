-- `$type` and `$headers` of a filter's predicate. Header names are lowercase,
-- and svix-channels is an array. `type` is as for `patterns_of`.
create or replace function postrider.filter_variables(type text, headers jsonb)
returns jsonb
language plpgsql immutable as $$
declare
  by_name jsonb;
begin
  if jsonb_typeof(headers) = 'array' then
    select jsonb_object_agg(
             name, case name when 'svix-channels'
                        then to_jsonb(regexp_split_to_array(value, ' *, *'))
                        else to_jsonb(value) end)
    into by_name
    from jsonb_array_elements(headers) as item(h),
         lateral (select lower((h ->> 'name') collate "C") as name,
                         h ->> 'value' as value) as one
    where name is not null;
  end if;
  if strpos(type, ' ') > 0 then
    return postrider.type_variables(type)
           || jsonb_build_object('headers', coalesce(by_name, '{}'));
  end if;
  return jsonb_build_object('type', type, 'headers', coalesce(by_name, '{}'));
end $$;
