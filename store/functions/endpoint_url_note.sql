create or replace function postrider.endpoint_url_note() returns trigger
language plpgsql set search_path = postrider, pg_temp as $$
begin
  insert into endpoint_url values (new.id, new.version, new.url)
  on conflict do nothing;
  return null;
end $$;
