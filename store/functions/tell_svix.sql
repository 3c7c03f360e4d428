-- Publishes one of Svix's operational events about an endpoint. Its data are
-- `details` and the ids that api/svix/views.cpp shows.
create or replace function postrider.tell_svix(
  type text, endpoint bigint, details jsonb) returns void
language plpgsql
set search_path = postrider, pg_temp as $$
#variable_conflict use_variable
declare
  ids jsonb;
begin
  if not wants_svix_event(type) then
    return;
  end if;
  select jsonb_build_object(
           'appId', coalesce(a.id, e.tenant),
           'appUid', case when u.tenant is not null then u.uid
                          when e.tenant !~ '^app_[0-9a-f]{26}$'
                          then nullif(e.tenant, a.id) end,
           'endpointId', coalesce(i.key, endpoint_public_id(e.public_id)),
           'endpointUid', e.uid)
  into ids
  from endpoint as e
  left join application_uid as u on u.tenant = e.tenant
  left join imported_application as a on a.tenant = e.tenant
  left join imported_endpoint as i
    on i.endpoint = e.id and i.key ~ '^ep_[0-9A-Za-z]{27}$'
  where e.id = endpoint and e.tenant <> 'postrider';
  if not found then
    return;
  end if;
  if starts_with(type, 'message.') then
    ids := ids - 'endpointUid';
  end if;
  perform tell_operators('svix.' || type,
                         jsonb_build_object('type', type, 'data', ids || details));
end $$;
