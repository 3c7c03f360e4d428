create or replace function postrider.schema_fault_below(name text, fault text[])
returns text[]
language sql immutable parallel safe as $$
  select array['/' || replace(replace(left(name, 64), '~', '~0'), '/', '~1')
                   || fault[1], fault[2], fault[3]]
$$;
