create or replace function postrider.tell_exhausted(
  deliveries bigint[], names text[], endpoints bigint[], events uuid[],
  reasons text[]) returns int
language plpgsql
set search_path = postrider, pg_temp as $$
declare
  one record;
  told int := 0;
begin
  if not exists (select from subscription where tenant = 'postrider') then
    return 0;
  end if;
  for one in
    select g.*, e.tenant, e.uid, v.type
    from unnest(deliveries, names, endpoints, events, reasons)
           as g(delivery, name, endpoint, event, reason)
    join endpoint as e on e.id = g.endpoint
    left join event_summary(g.event) as v on true
    where e.tenant <> 'postrider'
    limit 1000
  loop
    perform tell_operators(
      'delivery.exhausted',
      jsonb_strip_nulls(jsonb_build_object(
        'delivery', one.name, 'event', one.event, 'type', one.type,
        'tenant', one.tenant, 'uid', one.uid, 'reason', one.reason)));
    told := told + 1;
  end loop;
  return told;
end $$;
