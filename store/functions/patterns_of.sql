-- The patterns that match a type. If a source has converted it, `type` may be
-- followed by a space and the original name, whose patterns are included.
create or replace function postrider.patterns_of(type text) returns text[]
language plpgsql immutable strict parallel safe as $$
declare
  patterns text[] := string_to_array(type || ' *', ' ');
  name text;
  parts text[];
  size int;
begin
  foreach name in array string_to_array(type, ' ') loop
    parts := string_to_array(translate(name, '/:', '..'), '.');
    size := 0;
    for i in 1 .. cardinality(parts) - 1 loop
      size := size + length(parts[i]) + 1;
      patterns := patterns || (left(name, size) || '*');
    end loop;
  end loop;
  return patterns;
end $$;
