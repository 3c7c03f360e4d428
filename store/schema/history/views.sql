-- The members of packs, with the columns of `attempt`. The last three columns
-- are the pack's, so that a query can find a member without unnesting them all.
create view postrider.packed_attempt as
select s.at, m.delivery, s.endpoint, m.event, m.duration_ms, s.partition,
       0::smallint as number, s.status, true as sent, true as final,
       'succeeded'::text collate "C" as outcome,
       null::text collate "C" as reason, null::text collate "C" as error,
       s.at - m.ms_ago * interval '1 ms' as started_at, s.node,
       null::text as response, s.endpoint_version, null::bigint as sequence,
       s.block, s.deliveries, s.events
from postrider.success as s,
     lateral (select unnest(s.deliveries) as delivery,
                     unnest(s.events) as event,
                     unnest(s.durations_ms) as duration_ms,
                     unnest(s.started_ms_ago) as ms_ago) as m;

-- Every attempt, packed or not. No index finds a packed one by `delivery`, so
-- this is for reports and tests, which may scan.
create view postrider.any_attempt as
select * from postrider.attempt
union all
select at, delivery, endpoint, event, duration_ms, partition, number, status,
       sent, final, outcome, reason, error, started_at, node, response,
       endpoint_version, sequence
from postrider.packed_attempt;
