create or replace function postrider.schema_match_steps(pattern jsonb, subject text)
returns int8
language sql immutable parallel safe as $$
  select coalesce((pattern -> 'steps')::int8, 1)
         + coalesce((pattern -> 'passes')::int8, 1) * (octet_length(subject) / 2)
$$;
