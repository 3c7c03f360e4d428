-- Publishes `message.attempt.KIND` for attempts that this transaction records,
-- and returns how many were of a kind that has a subscriber.
create or replace function postrider.tell_svix_attempts(
  kinds text[], deliveries bigint[], endpoints bigint[], events uuid[],
  numbers smallint[], statuses smallint[]) returns int
language plpgsql
set search_path = postrider, pg_temp as $$
declare
  wanted text[] := array(
    select kind from (select distinct unnest(kinds) offset 0) as k(kind)
    where wants_svix_event('message.attempt.' || kind));
  one record;
  event_key text;
  told int := 0;
begin
  for one in
    select * from unnest(kinds, deliveries, endpoints, events, numbers, statuses)
                    as g(kind, delivery, endpoint, event, number, status)
    where g.kind = any(wanted) order by g.delivery
  loop
    select e.key into event_key from event as e where e.id = one.event;
    -- Events' and attempts' ids are encoded like endpoints' and deliveries'.
    perform tell_svix('message.attempt.' || one.kind, one.endpoint, jsonb_build_object(
      'msgId', 'evt_' || substr(endpoint_public_id(one.event), 4),
      -- See core/event_key.hpp.
      'msgEventId', case when not starts_with(event_key, 'idempotency-key:')
                         then regexp_replace(event_key, '^outbox::', '') end,
      'lastAttempt', jsonb_build_object(
        'id', 'att_' || substr(
                delivery_public_id(one.delivery, one.number, one.event), 5),
        'responseStatusCode', coalesce(one.status, 0),
        'timestamp', rfc3339(now()))));
    told := told + 1;
  end loop;
  return told;
end $$;
