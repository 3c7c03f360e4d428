-- For queries on deliveries and attempts, which Citus cannot join with events.
create or replace function postrider.event_has_channel(event uuid, channel text)
returns boolean
language plpgsql as $$
declare
  stored jsonb;
begin
  select e.headers into stored from postrider.event as e where e.id = $1;
  return postrider.has_channel(stored, channel);
end $$;
