-- `event_by_id` without the payload, which Citus would fetch even if unused.
create or replace function postrider.event_summary(event uuid)
returns table (id uuid, type text, ordering_key text, size int, deliveries int,
               erased_at timestamptz, deliver_at timestamptz,
               expires_at timestamptz)
language sql stable rows 1 as $$
  select e.id, e.type, e.ordering_key, octet_length(e.payload), e.deliveries,
         e.erased_at, e.deliver_at, e.expires_at
  from postrider.event as e where e.id = $1
$$;
