-- `coalesce` reduces a domain to its base type.
create or replace function postrider.payload_bytes(payload anyelement)
returns bytea
language plpgsql stable as $$
declare
  given regtype := pg_typeof(coalesce(payload, null));
begin
  if given = 'bytea'::regtype then
    return payload;
  elsif given <> all ('{text,varchar,bpchar,json,jsonb}'::regtype[]) then
    perform refuse('payload', format('has type %s', given),
                   'pass text, bytea, json or jsonb; to_jsonb converts a row');
  end if;
  return convert_to(payload::text, 'UTF8');
end $$;
