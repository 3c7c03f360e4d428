-- Publishes one `delivery.exhausted` event for each, and returns how many.
create or replace function postrider.tell_exhausted(
  deliveries bigint[], names text[], endpoints bigint[], events uuid[],
  reasons text[]) returns int
language plpgsql
set search_path = postrider, pg_temp as $$
declare
  types text[];
  payloads bytea[];
  n int;
begin
  if not exists (select from subscription where tenant = 'postrider') then
    return 0;
  end if;
  types := array(select (select v.type from event_summary(g.event) as v)
                 from unnest(events) with ordinality as g(event, place)
                 order by g.place);
  payloads := array(
    select convert_to(jsonb_strip_nulls(jsonb_build_object(
             'delivery', g.name, 'event', g.event, 'type', g.type,
             'endpoint', endpoint_public_id(e.public_id), 'tenant', e.tenant,
             'uid', e.uid, 'reason', g.reason))::text, 'UTF8')
    from unnest(deliveries, names, endpoints, events, types, reasons)
           as g(delivery, name, endpoint, event, type, reason)
    join endpoint as e on e.id = g.endpoint
    where e.tenant <> 'postrider'
    order by g.delivery);
  n := cardinality(payloads);
  if n > 0 then
    perform ingest(
      array_fill('postrider'::text, array[n]),
      array_fill('delivery.exhausted'::text, array[n]),
      array_fill('event'::text, array[n]), payloads, null, null,
      array_fill('application/json'::text, array[n]), null, null, null,
      array_fill('postrider'::text, array[n]), array_fill('1'::text, array[n]),
      null, array_fill(now(), array[n]));
  end if;
  return n;
end $$;
