create or replace function postrider.event_by_key(tenant text, key text)
returns table (event uuid, fingerprint bytea)
language sql stable rows 1 as $$
  select k.event, k.fingerprint from postrider.event_key as k
  where k.tenant = $1 collate "C" and k.key = $2 collate "C"
$$;
