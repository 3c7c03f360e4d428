create or replace function postrider.tell_health(
  was text, now_is postrider.endpoint_health, name text) returns void
language plpgsql
set search_path = postrider, pg_temp as $$
begin
  if was = now_is.state then
    return;
  end if;
  perform tell_operators(
    'endpoint.' || case now_is.state when 'healthy' then 'recovered'
                                     else now_is.state end,
    (select jsonb_strip_nulls(jsonb_build_object(
       'endpoint', name, 'tenant', e.tenant, 'uid', e.uid,
       'from', was, 'to', now_is.state, 'cause', now_is.cause,
       'origin', now_is.origin, 'since', now_is.since,
       'suspended_since', now_is.suspended_since,
       'next_trial_at', now_is.trial_at))
     from endpoint as e where e.id = now_is.endpoint));
  if now_is.state = 'disabled' and now_is.origin <> 'operator' then
    perform tell_svix('endpoint.disabled', now_is.endpoint, jsonb_build_object(
      'failSince', rfc3339(coalesce(
        (select max(c.at) from health_change as c
         where c.endpoint = now_is.endpoint and c.was = 'healthy'
           and c.became <> 'paused'),
        now_is.since))));
  end if;
end $$;
