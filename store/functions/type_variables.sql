-- A filter's `$type` for a type that is followed by its original name. Filters
-- ignore a name whose punctuation a source has merely converted. Any other name
-- is the type that an earlier release gave such events, and is `former_type`.
create or replace function postrider.type_variables(names text) returns jsonb
language plpgsql immutable strict as $$
declare
  type text := split_part(names, ' ', 1);
  original text := split_part(names, ' ', 2);
begin
  if translate(type, '._-/:', '') = translate(original, '._-/:', '') then
    return jsonb_build_object('type', type);
  end if;
  return jsonb_build_object('type', type, 'former_type', original);
end $$;
