create or replace function postrider.api_key_changed() returns trigger
language plpgsql set search_path = postrider, pg_temp as $$
begin
  update postrider.api_key_generation set generation = generation + 1;
  return null;
end $$;
