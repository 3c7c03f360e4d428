-- Among an endpoint's last `most` deliveries that were dead-lettered or dropped
-- since a time: how many were not sent again, and the latest such dead letter.
create or replace function postrider.endpoint_losses(
  endpoint bigint, since timestamptz, most int)
returns table (lost bigint, failed_at timestamptz, expired_unsent boolean)
language plpgsql stable
set search_path = postrider, pg_temp
set plan_cache_mode = force_generic_plan
set enable_seqscan = off
set enable_bitmapscan = off
set jit = off as $$
#variable_conflict use_variable
declare
  horizon timestamptz := now() + interval '2 h';
  /*citus: homes smallint[] := partitions_of(endpoint); */
begin
  return query
  select count(*), max(a.at) filter (where a.outcome = 'failed'),
         max(a.at) filter (where a.outcome = 'failed')
           = max(a.at) filter (where a.reason = 'expired' and not a.sent)
  from (select a.at, a.outcome, a.reason, a.sent,
               not exists (select from delivery as o
                           where o.partition = a.partition and o.id = a.delivery)
               and not exists (select from attempt as l
                               where l.delivery = a.delivery and l.final
                                 /*citus: and l.partition = a.partition */
                                 and l.number > a.number and l.at < horizon
                                 and l.at > a.at - interval '2 h')
               and not exists (select from replayed as r
                               where r.event = a.event and r.endpoint = a.endpoint
                                 and r.delivery > a.delivery) as is_missed
        from attempt as a
        where a.endpoint between endpoint and endpoint
          and a.outcome <> 'succeeded' and a.at >= since and a.final
          and a.at < horizon /*citus: and a.partition = any(homes) */
          and (a.outcome = 'failed'
               or a.reason in ('endpoint_disabled', 'shed', 'evicted'))
        order by a.endpoint desc, a.at desc limit most) as a
  where a.is_missed;
end $$;
