-- Equal as bytes or as JSON, since a jsonb column reformats what it stores.
create or replace function postrider.same_payload(a bytea, b bytea)
returns boolean language plpgsql stable as $$
begin
  if a = b then
    return true;
  end if;
  return convert_from(a, 'UTF8')::jsonb = convert_from(b, 'UTF8')::jsonb;
exception when data_exception or program_limit_exceeded then
  return false;
end $$;
