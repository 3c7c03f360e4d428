create or replace function postrider.tell_operators(type text, about jsonb) returns void
language plpgsql
set search_path = postrider, pg_temp as $$
begin
  perform ingest_one('postrider', type, 'event',
                     convert_to(about::text, 'UTF8'), null, null,
                     'application/json', null, null, null, 'postrider', '1',
                     null, now());
end $$;
