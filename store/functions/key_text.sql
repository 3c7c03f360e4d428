-- Other types are rejected because their text can depend on session settings,
-- which would defeat deduplication. `coalesce` reduces a domain to its base type.
create or replace function postrider.key_text(key anyelement) returns text
language plpgsql stable as $$
begin
  if pg_typeof(coalesce(key, null)) <> all (
       '{int2,int4,int8,numeric,uuid,text,varchar}'::regtype[]) then
    perform refuse('key', format('has type %s', pg_typeof(key)),
                   'pass text, an integer or a uuid');
  end if;
  return key::text;
end $$;
