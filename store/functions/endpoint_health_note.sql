create or replace function postrider.endpoint_health_note() returns trigger
language plpgsql set search_path = postrider, pg_temp as $$
begin
  update endpoint set version = version where id = new.endpoint;
  return null;
end $$;
