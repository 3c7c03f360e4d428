-- Makes the first blocked delivery of each stream due, or of one stream, so that
-- the partition's owner examines the stream again. Without `stream` it announces
-- a change of the settings, and waits for the outcomes that used the old ones.
create or replace function postrider.wake_streams(
  endpoint bigint, stream bigint default null) returns void
language plpgsql
set search_path = postrider, pg_temp as $$
#variable_conflict use_variable
declare
  member bigint;
  first record;
  next numeric;
  moment timestamptz;
begin
  if stream is null then
    perform pg_advisory_xact_lock(7305453, ordering_lock_key(endpoint));
  end if;
  for member in select * from strict_members(endpoint) loop
    next := coalesce(stream, -9223372036854775808);
    while next <= coalesce(stream, 9223372036854775807) loop
      select d.partition, d.id, d.stream into first from delivery as d
      where -d.endpoint = -member and d.stream >= next::bigint
        and d.stream <= coalesce(stream, 9223372036854775807)
        and d.due_at is not null and d.overtaken is null
        and d.blocked_at is not null and d.state = 'retrying'
        and d.due_at > now()
      order by d.stream, coalesce(d.stream_order, d.id * 16384) limit 1
      /*plain*/ for no key update skip locked /*end*/;
      exit when not found;
      moment := clock_timestamp();
      update delivery as d set due_at = moment
      where d.partition = first.partition and d.id = first.id
        and d.state = 'retrying';
      next := first.stream::numeric + 1;
    end loop;
  end loop;
end $$;
