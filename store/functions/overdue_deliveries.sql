-- The first `most` deliveries that are past their event's `expires_at`.
create or replace function postrider.overdue_deliveries(most int)
returns table (home smallint, id bigint, reason text)
language sql stable
set enable_seqscan = off
set enable_bitmapscan = off
set jit = off as $$
  select d.partition, d.id, 'expired'::text from postrider.delivery as d
  where d.expires and d.deadline <= now() order by d.deadline limit $1
$$;
