-- The patterns that match a type. If a source has converted it, `type` may be
-- followed by a space and the original name, whose patterns are included.
create or replace function postrider.patterns_of(type text) returns text[]
language plpgsql immutable strict parallel safe as $$
declare
  patterns text[] := string_to_array(type, ' ');
  segment text;
  prefix text := '';
begin
  foreach segment in array string_to_array(
      replace(replace(replace(type, '.', e'.\n'), '/', e'/\n'), ':', e':\n'),
      e'\n') loop
    patterns := array_append(patterns, prefix || '*');
    prefix := split_part(prefix || segment, ' ', -1);
  end loop;
  return patterns;
end $$;
