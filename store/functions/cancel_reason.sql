create or replace function postrider.cancel_reason(endpoint bigint) returns text
language sql stable
set search_path = postrider, pg_temp as $$
  select case when h.state = 'suspended' then 'shed'
              else 'endpoint_disabled' end
  from endpoint_health as h where h.endpoint = $1
$$;
