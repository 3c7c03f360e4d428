create or replace function postrider.event_by_id(id uuid)
returns setof postrider.event
language sql stable rows 1 as $$
  select * from postrider.event as e where e.id = $1
$$;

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

create or replace function postrider.event_by_key(tenant text, key text)
returns table (event uuid, fingerprint bytea)
language sql stable rows 1 as $$
  select k.event, k.fingerprint from postrider.event_key as k
  where k.tenant = $1 collate "C" and k.key = $2 collate "C"
$$;

-- For statements with a generic plan. Such a plan locks and opens every day of
-- `event` that it could read, even in a call that reads none.
create or replace function postrider.event_facts(id uuid)
returns table (type text, key text, deliveries int, first_delivery bigint,
               last_delivery bigint)
language plpgsql stable strict rows 1
set search_path = postrider, pg_temp
set plan_cache_mode = force_custom_plan as $$
begin
  return query
    select e.type, e.key, e.deliveries, e.first_delivery, e.last_delivery
    from event as e where e.id = $1;
end $$;
