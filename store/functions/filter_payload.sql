-- A payload as filters see it: `{}` unless it is JSON. It never fails.
create or replace function postrider.filter_payload(payload bytea) returns jsonb
language plpgsql immutable as $$
begin
  return convert_from(payload, 'UTF8')::jsonb;
exception when others then
  return postrider.repaired_json(payload);
end $$;
