-- The first `most` retrying, held or blocked deliveries of an endpoint's stream.
create or replace function postrider.stream_blockers(
  endpoint bigint, stream bigint, most int)
returns table (home smallint, id bigint, event uuid, state text,
               scheduled_as bigint, due_at timestamptz, blocked_at timestamptz,
               place bigint)
language sql stable as $$
  select d.partition, d.id, d.event, d.state, d.scheduled_as, d.due_at,
         d.blocked_at, coalesce(d.stream_order, d.id * 16384)
  from postrider.delivery as d
  where -d.endpoint = -$1 and d.stream = $2
    and d.due_at is not null and d.overtaken is null
    /*citus: and d.partition = any(homes) */
  order by 8 limit $3
$$;
