-- Gives each delivery that has none the next number of its stream, in the order
-- of ids, and returns the numbers of all. A delivery that committed late is
-- placed after those that are numbered already. A stream skips the numbers of
-- every jump since its endpoint or group was created, and those up to its
-- `stream_floor`.
create or replace function postrider.number_deliveries(
  partitions smallint[], ids bigint[], scopes bigint[], streams bigint[])
returns table (id bigint, sequence bigint, stream_order bigint)
language plpgsql rows 100
set search_path = postrider, pg_temp
set plan_cache_mode = force_generic_plan
set enable_seqscan = off
set enable_bitmapscan = off
set enable_hashjoin = off
set enable_mergejoin = off
set jit = off as $$
#variable_conflict use_column
declare
  total_offset bigint := (select h.sequence_offset from history as h
                          order by h.number desc limit 1);
begin
  -- Locks the counters, in case a former owner of the partition is here too.
  insert into stream_counter as c (scope, stream, sequence, stream_order,
                                   sequence_offset)
  select w.scope, w.stream, 0, 0, case when total_offset = 0 then 0 else (
           select coalesce(max(h.sequence_offset), 0) from history as h
           where h.noticed_at <= least(
             (select e.created_at from endpoint as e where e.id = w.scope),
             (select min(e.created_at) from endpoint as e
              where e.group_id = w.scope and e.deleted_at is null))) end
  from (select distinct * from unnest(scopes, streams)) as w(scope, stream)
  order by w.scope, w.stream
  on conflict (scope, stream) do update set sequence = c.sequence where false;

  return query
    with asked as materialized (
      select w.*, d.sequence, d.stream_order
      from unnest(partitions, ids, scopes, streams)
             as w(partition, id, scope, stream)
      cross join lateral (
        select d.sequence, d.stream_order from delivery as d
        where d.partition = w.partition and d.id = w.id
        /*plain*/ for no key update /*end*/) as d
    ), numbered as materialized (
      select a.partition, a.id, a.scope, a.stream,
             greatest(c.sequence - c.sequence_offset,
                      (select f.sequence from stream_floor as f
                       where f.scope = a.scope))
               + total_offset + row_number() over line as sequence,
             greatest(stream_position(null, a.id),
                      c.stream_order + row_number() over line) as place
      from asked as a
      cross join lateral (
        select * from stream_counter as c
        where c.scope = a.scope and c.stream = a.stream offset 0) as c
      where a.sequence is null
      window line as (partition by a.scope, a.stream order by a.id)
    ), stored as (
      update delivery as d
      set sequence = n.sequence,
          stream_order = nullif(n.place, stream_position(null, n.id))
      from numbered as n
      where d.partition = any(array[n.partition]) and d.id = n.id
    ), counted as (
      update stream_counter as c
      set sequence = n.sequence, stream_order = n.place,
          sequence_offset = total_offset
      from (select scope, stream, max(sequence) as sequence, max(place) as place
            from numbered group by scope, stream) as n
      where c.scope = any(array[n.scope]) and c.stream = n.stream
    )
    select id, sequence, place from numbered
    union all
    select id, sequence, coalesce(stream_order, 0) from asked
    where sequence is not null;
end $$;

-- As `number_deliveries`, after numbering the held and blocked deliveries that
-- precede these in their streams, which would otherwise count as late commits.
-- Where that would be over `most` for one endpoint, it numbers those first and
-- leaves out the later ids, to be asked for again.
--
-- The caller has seen every commit up to the id `committed`. A held delivery
-- above it may have predecessors that the caller has yet to read. It is then left
-- out, with the rest of its stream. So is an endpoint that is changing its order
-- group or turning numbers off, or has: that change carries over only the
-- positions that it sees.
create or replace function postrider.number_in_order(
  partitions smallint[], ids bigint[], scopes bigint[], streams bigint[],
  endpoints bigint[], committed bigint, most int default 2000)
returns table (id bigint, sequence bigint, stream_order bigint)
language plpgsql rows 100
set search_path = postrider, pg_temp
set plan_cache_mode = force_generic_plan
set enable_seqscan = off
set enable_bitmapscan = off
set enable_hashjoin = off
set enable_mergejoin = off
set jit = off as $$
#variable_conflict use_column
declare
  asked bigint[];
  regrouped bigint[];
  one record;
  wanted record;
  earlier record;
  unread record;
  deferred bigint[] := '{}';
  highest bigint := 9223372036854775807;
  /*citus: homes smallint[]; */
begin
  regrouped := array(
    select w.id from (select distinct unnest(endpoints) offset 0) as w(id)
    where not pg_try_advisory_xact_lock_shared(7305453, ordering_lock_key(w.id)));
  regrouped := regrouped || array(
    select w.endpoint
    from (select distinct * from unnest(endpoints, scopes)) as w(endpoint, scope)
    join endpoint as e on e.id = w.endpoint
    where coalesce(e.group_id, e.id) <> w.scope or not e.stream_sequence);
  if regrouped <> '{}' then
    select array_agg(u.partition), array_agg(u.id), array_agg(u.scope),
           array_agg(u.stream), array_agg(u.endpoint)
    into partitions, ids, scopes, streams, endpoints
    from unnest(partitions, ids, scopes, streams, endpoints)
           as u(partition, id, scope, stream, endpoint)
    where u.endpoint <> all(regrouped);
    if ids is null then
      return;
    end if;
  end if;
  asked := ids;

  for one in
    select m.member, w.scope
    from (select distinct * from unnest(endpoints, scopes)) as w(endpoint, scope)
    cross join lateral strict_members(w.endpoint) as m
    join endpoint as e on e.id = m.member and e.stream_sequence
    group by 1, 2
  loop
    /*citus: homes := partitions_of(one.member); */
    perform from delivery as d
    where -d.endpoint = -one.member and d.due_at is not null
      and d.sequence is null and d.overtaken is not true
      /*citus: and d.partition = any(homes) */
    limit 1;
    continue when not found;

    select array_agg(w.stream) as streams, array_agg(w.id) as uptos
    into wanted
    from (select u.stream, max(u.id) as id
          from unnest(asked, endpoints, scopes, streams)
                 as u(id, endpoint, scope, stream)
          where u.scope = one.scope
            and u.endpoint in (select member from strict_members(one.member))
          group by u.stream) as w;

    select array_agg(f.partition) as partitions, array_agg(f.id) as ids,
           array_agg(f.stream) as streams, count(*)::int as n, max(f.id) as last
    into earlier
    from (select d.*
          from unnest(wanted.streams, wanted.uptos) as w(stream, upto)
          /*citus: join (select partition, id, stream from delivery as d
                         where -d.endpoint = -one.member and d.due_at is not null
                           and d.sequence is null and d.overtaken is not true
                           and d.partition = any(homes)) as d
                     on d.stream = w.stream and d.id < w.upto */
          /*plain*/
          cross join lateral (
            select d.partition, d.id, d.stream from delivery as d
            where -d.endpoint = -one.member and d.stream = w.stream
              and d.id + 0 < w.upto and d.due_at is not null
              and d.sequence is null and d.overtaken is not true
            order by d.id + 0 limit most) as d
          /*end*/
          order by id limit most) as f;
    partitions := partitions || earlier.partitions;
    ids := ids || earlier.ids;
    streams := streams || earlier.streams;
    scopes := scopes || array_fill(one.scope, array[earlier.n]);
    if earlier.n = most then
      highest := least(highest, earlier.last);
    end if;
  end loop;

  for one in
    select e.id as member, e.ordering, w.scope, w.upto
    from (select u.scope, max(u.id) as upto
          from unnest(ids, scopes) with ordinality as u(id, scope, n)
          where u.n > cardinality(asked) and u.id > committed and u.id <= highest
            and u.id not in (select unnest(asked))
          group by u.scope) as w
    cross join lateral (
      select e.id, e.ordering, e.stream_sequence from endpoint as e
      where e.id = w.scope and e.group_id is null
      union all
      select e.id, e.ordering, e.stream_sequence from endpoint as e
      where e.group_id = w.scope and e.deleted_at is null) as e
    where e.stream_sequence and e.ordering <> 'none'
  loop
    /*citus: homes := partitions_of(one.member); */
    for unread in
      select d.stream, min(d.id) as id from delivery as d
      where d.endpoint = one.member
        and d.id + 0 > committed and d.id + 0 < one.upto
        and d.sequence is null and d.overtaken is not true
        and (d.due_at is null or one.ordering = 'strict')
        and d.stream = any(streams) and d.id <> all(ids)
        /*citus: and d.partition = any(homes) */
      group by d.stream
    loop
      deferred := deferred || array(
        with later as (
          select u.id from unnest(ids, scopes, streams) as u(id, scope, stream)
          where u.scope = one.scope and u.stream = unread.stream
            and u.id > unread.id)
        select id from later
        where id >= (select min(id) from later
                     where id not in (select unnest(asked))));
    end loop;
  end loop;

  select array_agg(u.partition), array_agg(u.id), array_agg(u.scope),
         array_agg(u.stream)
  into partitions, ids, scopes, streams
  from (select distinct *
        from unnest(partitions, ids, scopes, streams)
               as u(partition, id, scope, stream)
        where u.id <= highest and u.id <> all(deferred)) as u;
  return query
    select n.* from number_deliveries(partitions, ids, scopes, streams) as n
    where (n.id in (select unnest(asked))) is true;
end $$;

-- What is added to a delivery's id to make its sequence number: the offset in
-- force at its first attempt, so that retries keep their number. Without an
-- unpacked attempt, the offset in force at `otherwise`.
create or replace function postrider.sequence_offset(
  home smallint, id bigint, otherwise timestamptz) returns bigint
language plpgsql stable set search_path = postrider, pg_temp as $$
declare
  first_attempt timestamptz;
begin
  if not exists (select from history as h where h.sequence_offset > 0) then
    return 0;
  end if;
  select min(a.started_at) filter (where a.sent) into first_attempt
  from /*plain*/ attempts_of($2, $2) /*end*/ /*citus: attempt */ as a
  where a.partition = $1 and a.delivery = $2;
  return (select coalesce(max(h.sequence_offset), 0) from history as h
          where h.decided_at <= coalesce(first_attempt, otherwise));
end $$;

-- Makes the deliveries that are created from now on have sequence numbers above
-- `last`, by skipping ids. It blocks no producer.
create or replace function postrider.raise_sequence(last bigint) returns void
language plpgsql set search_path = postrider, pg_temp as $$
declare
  -- `setval` would move the sequence back if producers passed the target between
  -- the check and the call. So a target this near is reached by drawing ids.
  margin constant int := 2000000;
  target bigint;
begin
  perform pg_advisory_xact_lock(7305452109);
  target := last - (select max(h.sequence_offset) from history as h);
  perform setval('delivery_id', target)
  where target - margin > coalesce(pg_sequence_last_value('delivery_id'), 0);
  while coalesce(pg_sequence_last_value('delivery_id'), 0) < target loop
    perform max(nextval('delivery_id')) from generate_series(1, least(
      10000, target - coalesce(pg_sequence_last_value('delivery_id'), 0)));
  end loop;
end $$;
