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

revoke execute on all functions in schema postrider from public;
