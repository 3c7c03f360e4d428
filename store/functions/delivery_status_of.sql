-- The row of `delivery_status` for one delivery. The view itself has to search
-- every pack for it: packs are indexed by block, and PostgreSQL cannot derive a
-- condition on the block from one on the delivery.
create or replace function postrider.delivery_status_of(id bigint)
returns table (delivery bigint, event uuid, endpoint bigint, partition smallint,
               state text, reason text, attempts int, due_at timestamptz,
               ended_at timestamptz, delivery_id text, endpoint_id text)
language plpgsql stable strict security definer rows 1
set search_path = postrider, pg_temp
set jit = off as $$
begin
  return query
    select s.delivery, s.event, s.endpoint, s.partition, s.state, s.reason,
           s.attempts, s.due_at, s.ended_at, s.delivery_id, s.endpoint_id
    from delivery_status_by_block as s
    where s.block = $1 >> 12 and s.delivery = $1;
end $$;
