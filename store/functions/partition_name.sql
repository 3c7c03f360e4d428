create or replace function postrider.partition_name(parent text, day date) returns text
language sql immutable strict parallel safe as $$
  select format('%s_%s', parent, to_char(day, 'YYYYMMDD'))
$$;
