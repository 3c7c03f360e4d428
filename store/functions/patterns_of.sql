create or replace function postrider.patterns_of(type text) returns text[]
language plpgsql immutable strict parallel safe as $$
declare
  groups text[] := string_to_array(type, '.');
  prefix text := '';
  patterns text[] := array[type, '*'];
begin
  for i in 1 .. cardinality(groups) - 1 loop
    prefix := prefix || groups[i] || '.';
    patterns := patterns || (prefix || '*');
  end loop;
  return patterns;
end $$;
