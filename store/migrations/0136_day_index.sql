create table postrider.attempt_block (
  block bigint,
  day   date,
  primary key (block, day)
);

create table postrider.attempt_day (
  day         date primary key,
  first_block bigint not null,
  last_block  bigint not null
);
create index attempt_day_last
  on postrider.attempt_day (last_block, day, first_block);

create table postrider.day_trait (
  scope text collate "C",
  trait text collate "C",
  days  datemultirange not null,
  primary key (scope, trait)
);
create index day_trait_oldest on postrider.day_trait (lower(days));

create table postrider.attempt_index (
  only_row   boolean primary key default true check (only_row),
  days       daterange not null check (upper(days) is not null),
  next_block bigint not null default 0
);

-- Nodes index the existing days afterwards, from the oldest on.
/*plain*/ insert into postrider.attempt_index (days)
select daterange(null, least(postrider.utc_day() - 1,
                             min(to_date(right(relname, 8), 'YYYYMMDD'))))
from pg_class
where relnamespace = 'postrider'::regnamespace
  and relname ~ '^(attempt|success)_[0-9]{8}$'; /*end*/

create or replace function postrider.unindexed_days() returns datemultirange
language plpgsql stable set search_path = postrider, pg_temp as $$
begin
  return '{(,)}'::datemultirange - coalesce(
    (select multirange(i.days * daterange(null, utc_day() - 1))
     from attempt_index as i), '{}');
end $$;

create or replace function postrider.attempt_days(firsts bigint[], lasts bigint[])
returns datemultirange
language plpgsql stable
set search_path = postrider, pg_temp
set plan_cache_mode = force_generic_plan
set enable_seqscan = off
set jit = off as $$
begin
  return unindexed_days() + coalesce(
    (select range_agg(daterange(b.day, b.day + 1))
     from (select distinct block_of(id.first), block_of(id.last)
           from unnest(firsts, lasts) as id(first, last)) as wanted(first, last),
          lateral (
            select day from attempt_block
            where wanted.last - wanted.first < 64
              and block between wanted.first and wanted.last
            union
            select day from attempt_day
            where wanted.last - wanted.first >= 64
              and first_block <= wanted.last and last_block >= wanted.first) as b),
    '{}');
end $$;

create or replace function postrider.end_of_old_attempts(delivery bigint)
returns timestamptz
language plpgsql stable
set search_path = postrider, pg_temp
set plan_cache_mode = force_generic_plan
set enable_seqscan = off
set jit = off as $$
begin
  return coalesce(
    (select greatest(lower(i.days), date '-infinity',
                     (select max(b.day) + 1 from attempt_block as b
                      where b.block = block_of($1)))::timestamp at time zone 'UTC'
     from attempt_index as i where upper(i.days) >= utc_day() - 2), 'infinity');
end $$;

create or replace function postrider.may_follow(
  delivery bigint, after timestamptz, at timestamptz) returns boolean
language sql stable as $$
  select $3 > $2 - interval '2 h'
    and ($3 >= now() - interval '72 h'
         or $3 < case when $2 >= now() - interval '70 h' then $2
                      else postrider.end_of_old_attempts($1) end)
$$;

create or replace function postrider.attempts_of(
  first bigint, last bigint, event uuid default null)
returns setof postrider.attempt
language plpgsql stable rows 2
set search_path = postrider, pg_temp
set plan_cache_mode = force_custom_plan
set enable_seqscan = off
set enable_bitmapscan = off
set jit = off as $$
declare
  since timestamptz;
  until timestamptz;
begin
  for since, until in
    select coalesce(lower(days), '-infinity')::timestamp at time zone 'UTC',
           coalesce(upper(days), 'infinity')::timestamp at time zone 'UTC'
    from unnest(attempt_days(array[first], array[last])) as days
  loop
    -- The tests for null keep the planner from using the indexes on the time.
    return query
      select a.* from attempt as a
      where a.delivery between $1 and $2 and ($3 is null or a.event = $3)
        and (a.at >= since and a.at < until or a.at is null)
      union all
      select p.at, p.delivery, p.endpoint, p.event, p.duration_ms, p.partition,
             p.number, p.status, p.sent, p.final, p.outcome, p.reason, p.error,
             p.started_at, p.node, p.response, p.endpoint_version, p.sequence
      from packed_attempt as p
      where p.block between block_of($1) and block_of($2)
        and ($1 < $2 or $1 = any(p.deliveries))
        and ($3 is null or $3 = any(p.events) and p.event = $3)
        and p.delivery between $1 and $2
        and (p.at >= since and p.at < until or p.at is null);
  end loop;
end $$;

create or replace function postrider.note_attempt_blocks(day date, blocks bigint[])
returns void
language plpgsql set search_path = postrider, pg_temp as $$
#variable_conflict use_column
begin
  with added as (
    insert into attempt_block (block, day) select unnest($2), $1
    on conflict do nothing returning block)
  insert into attempt_day as d (day, first_block, last_block)
  select $1, min(block), max(block) from added having count(*) > 0
  on conflict (day) do update
    set first_block = least(d.first_block, excluded.first_block),
        last_block = greatest(d.last_block, excluded.last_block);
end $$;

create or replace function postrider.note_late_attempt() returns trigger
language plpgsql as $$
declare
  its_day date := (new.at at time zone 'UTC')::date;
  its_block bigint;
  traits text[];
  noted text;
begin
  if tg_argv[0] = 'pack' then
    its_block := new.block;
    traits := postrider.attempt_traits('succeeded', true, new.status, null, null);
  else
    its_block := postrider.block_of(new.delivery);
    traits := postrider.attempt_traits(new.outcome, new.final, new.status,
                                       new.error, new.reason);
    if new.final and new.outcome <> 'succeeded' then
      traits := postrider.with_letter_traits(traits);
    end if;
  end if;
  -- A statement's rows are mostly alike. A rollback also resets the setting.
  noted := concat_ws(' ', its_day, its_block, new.endpoint, traits);
  if noted = current_setting('postrider.noted_attempt', true) then
    return null;
  end if;
  perform set_config('postrider.noted_attempt', noted, true);
  if not exists (select from postrider.attempt_block as b
                 where b.block = its_block and b.day = its_day) then
    perform postrider.note_attempt_blocks(its_day, array[its_block]);
  end if;
  perform postrider.note_attempt_traits(
    its_day, array_fill(new.endpoint, array[cardinality(traits)]), traits);
  return null;
end $$;

create or replace function postrider.attempt_tables(day date)
returns table (child regclass, is_packed boolean)
language sql stable as $$
  select i.inhrelid::regclass, parent = 'success'
  from unnest(array['attempt', 'success']) as parent
  join pg_inherits as i
    on i.inhrelid = to_regclass('postrider.' || postrider.partition_name(parent, $1))
$$;

create or replace function postrider.index_attempts(most int) returns boolean
language plpgsql
set search_path = postrider, pg_temp
set enable_seqscan = off
set jit = off as $$
declare
  state attempt_index;
  today constant date := utc_day();
  next_day date;
  probes text;
  kinds text;
  blocks bigint[];
  endpoints bigint[];
  traits text[];
  oldest attempt_day;
begin
  select * into state from attempt_index for update skip locked;
  if not found then
    return false;
  end if;
  next_day := upper(state.days);
  if next_day > today - 1 then -- the clock was set back
    update attempt_index
    set days = daterange(case when lower(days) is not null
                              then least(lower(days), today - 2) end, today - 1),
        next_block = 0;
    return true;
  end if;

  -- The trigger `note_late_attempt` sees every further row of such a day. A
  -- transaction that inserted one earlier holds its lock until it ends.
  if next_day < today - 1 and not exists (
       select from pg_locks as l join attempt_tables(next_day) on relation = child
       where mode = 'RowExclusiveLock'
         and database = (select oid from pg_database
                         where datname = current_database())) then
    select string_agg(format(
             case when is_packed
               then '(select block from %s where block > b.block
                      order by block limit 1)'
               else '(select block_of(delivery) from %s
                      where delivery >= (b.block + 1) << 12
                      order by delivery limit 1)' end, child), ', '),
           string_agg(format(
             case when is_packed
               then $q$select endpoint, 'succeeded'::text, true, status,
                              null::text, null::text, false
                       from %s where block between $1 and $2$q$
               else $q$select endpoint, outcome, final, status, error, reason,
                         final and outcome <> 'succeeded' and not exists (
                           select from replayed as r
                           where r.event = a.event and r.endpoint = a.endpoint
                             and r.delivery > a.delivery offset 0)
                         and not exists (
                           select from attempt as l
                           where l.delivery = a.delivery and l.final
                             and l.number > a.number
                             and l.at >= $3 and l.at < $4 offset 0)
                       from %s as a
                       where delivery >= $1 << 12 and delivery < ($2 + 1) << 12$q$
             end, child), ' union all ')
    into probes, kinds from attempt_tables(next_day);
    execute format(
      'with recursive b(block) as (
         select $1 - 1 union all
         select least(%s) from b where b.block is not null)
       select array(select block from b where block >= $1 limit $2)',
      coalesce(probes, 'null::bigint'))
    into blocks using state.next_block, most;
    if cardinality(blocks) > 0 then
      execute format(
        'select array_agg(endpoint), array_agg(trait)
         from (select distinct * from (%s) as r)
                as k(endpoint, outcome, final, status, error, reason, is_letter),
              attempt_traits(outcome, final, status, error, reason) as own,
              unnest(case when is_letter then with_letter_traits(own) else own end)
                as trait', kinds)
      into endpoints, traits
      using blocks[1], blocks[cardinality(blocks)],
            next_day::timestamp at time zone 'UTC',
            (next_day + 3)::timestamp at time zone 'UTC';
      perform note_attempt_blocks(next_day, blocks);
      perform note_attempt_traits(next_day, endpoints, traits);
    end if;
    if cardinality(blocks) = most then
      update attempt_index set next_block = blocks[most] + 1;
    else
      update attempt_index
      set days = daterange(lower(days), next_day + 1), next_block = 0;
    end if;
    return true;
  end if;

  select * into oldest from attempt_day order by day limit 1;
  if not found or oldest.day >= next_day - 1
     or exists (select from attempt_tables(oldest.day)) then
    return false;
  end if;
  delete from attempt_block
  where block between oldest.first_block and oldest.last_block and day = oldest.day;
  delete from attempt_day where day = oldest.day;
  -- Lookups will find that day if an operator attaches it again.
  update attempt_index
  set days = daterange(greatest(lower(days), oldest.day + 1), upper(days));
  return true;
end $$;

create or replace function postrider.delivery_status_of(id bigint)
returns table (delivery bigint, event uuid, endpoint bigint, partition smallint,
               state text, reason text, attempts int, due_at timestamptz,
               ended_at timestamptz, delivery_id text, endpoint_id text)
language plpgsql stable strict security definer rows 1
set search_path = postrider, pg_temp
set plan_cache_mode = force_generic_plan
set enable_seqscan = off
set jit = off as $$
begin
  /*citus: return query
    select s.delivery, s.event, s.endpoint, s.partition, s.state, s.reason,
           s.attempts, s.due_at, s.ended_at, s.delivery_id, s.endpoint_id
    from delivery_status_by_block as s
    where s.block = block_of($1) and s.delivery = $1; */
  /*plain*/ return query
    with tried as materialized (
      select * from attempts_of($1, $1) as a where a.final
    ), queued as materialized (
      select * from delivery as d
      where d.partition = any(array(select generate_series(0, 255)::smallint))
        and d.id = $1)
    select $1, s.event, s.endpoint, s.partition, s.state, s.reason,
           greatest(0, s.numbered + s.sent::int - (
             select count(*)::int from tried as u
             where u.number < s.numbered and not u.sent
               and u.outcome <> 'succeeded')),
           s.due_at, s.ended_at,
           delivery_public_id(public_number(s.scheduled_as, $1),
                              public_partition(s.scheduled_as, s.partition),
                              s.event),
           (select endpoint_public_id(e.public_id) from endpoint as e
            where e.id = s.endpoint)
    from (
      select d.event, d.endpoint, d.partition,
             case when d.state = 'retrying' and d.attempts = 0
                       and d.blocked_at is not null
                  then 'queued' else d.state end as state,
             null::text collate "C" as reason, d.attempts as numbered,
             false as sent,
             case when d.blocked_at is null or d.state = 'held'
                  then d.due_at end as due_at,
             null::timestamptz as ended_at, d.scheduled_as
      from queued as d
      union all
      select w.event, w.endpoint, w.partition, 'scheduled', null, 0::smallint,
             false, w.due_at, null, null
      from scheduled_delivery as w where w.id = $1
      union all
      select a.event, a.endpoint, a.partition, a.outcome, a.reason, a.number,
             a.sent, null, a.at,
             (select r.scheduled_as from replayed as r
              where r.event = a.event and r.endpoint = a.endpoint
                and r.delivery = $1)
      from (select * from tried as t order by t.number desc, t.at desc limit 1) as a
      where not exists (select from queued as d where d.partition = a.partition))
      as s; /*end*/
end $$;

create or replace function postrider.other_deliveries(
  endpoint bigint, event uuid, id bigint)
returns table (delivery bigint, delivery_id text, state text, is_open boolean)
language plpgsql stable rows 2
set search_path = postrider, pg_temp
set plan_cache_mode = force_generic_plan
set enable_seqscan = off
set jit = off as $$
declare
  ids bigint[];
begin
  select array(select r.delivery from replayed as r
               where r.event = $2 and r.endpoint = $1
               order by r.delivery desc limit 20) into ids;
  return query
    select s.delivery, s.delivery_id, s.state, s.ended_at is null
    from (select unnest(ids)
          union
          select d.id from event_facts($2) as v,
            /*citus: event_deliveries($1, $2, v.first_delivery, v.last_delivery) */
            /*plain*/ lateral (
              select a.delivery
              from attempts_of(v.first_delivery, v.last_delivery, $2) as a
              where a.endpoint = $1
              union all
              select q.id from delivery as q
              where q.endpoint = $1 and q.event = $2
                and q.id + 0 between v.first_delivery and v.last_delivery) /*end*/
            as d(id)) as o(id),
         delivery_status_of(o.id) as s
    where o.id <> $3;
end $$;

create or replace function postrider.later_ends(
  home smallint, id bigint, number smallint, at timestamptz)
returns setof smallint
language sql stable rows 1 as $$
  select a.number from postrider.attempt as a
  where a.delivery = $2 and a.final and a.number > $3
    /*plain*/ and postrider.may_follow($2, $4, a.at) /*end*/
    /*citus: and a.at > $4 - interval '2 h' and a.partition = $1 */
$$;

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

create or replace function postrider.tell_svix_attempts(
  kinds text[], deliveries bigint[], endpoints bigint[], events uuid[],
  numbers smallint[], statuses smallint[]) returns int
language plpgsql
set search_path = postrider, pg_temp as $$
declare
  wanted text[] := array(
    select kind from (select distinct unnest(kinds) offset 0) as k(kind)
    where wants_svix_event('message.attempt.' || kind));
  one record;
  event_key text;
  told int := 0;
begin
  for one in
    select * from unnest(kinds, deliveries, endpoints, events, numbers, statuses)
                    as g(kind, delivery, endpoint, event, number, status)
    where g.kind = any(wanted) order by g.delivery
  loop
    select e.key into event_key from event_facts(one.event) as e;
    -- Events' and attempts' ids are encoded like endpoints' and deliveries'.
    perform tell_svix('message.attempt.' || one.kind, one.endpoint, jsonb_build_object(
      'msgId', 'evt_' || substr(endpoint_public_id(one.event), 4),
      -- See core/event_key.hpp.
      'msgEventId', case when not starts_with(event_key, 'idempotency-key:')
                         then regexp_replace(event_key, '^outbox::', '') end,
      'lastAttempt', jsonb_build_object(
        'id', 'att_' || substr(
                delivery_public_id(one.delivery, one.number, one.event), 5),
        'responseStatusCode', coalesce(one.status, 0),
        'timestamp', rfc3339(now()))));
    told := told + 1;
  end loop;
  return told;
end $$;

create or replace function postrider.tenant_created() returns trigger
language plpgsql set search_path = postrider, pg_temp as $$
declare
  has_keys boolean := exists (select 1 from event_key where tenant = new.id);
  unaudited_event uuid;
begin
  -- Events can outlive the audit entries that name their tenant. A plan for
  -- this value locks only the days before the first entry.
  execute 'select id from event where id < $1 order by id limit 1'
  into unaudited_event
  using uuid_at((select coalesce(min(at), now()) from audit_log));
  if exists (select from audit_log where tenant = new.id)
     or exists (select from endpoint where tenant = new.id)
     or has_keys
     or exists (select from kept_answer where caller = new.id)
     or exists (select from operation where tenant = new.id)
     or unaudited_event is not null then
    perform detach_deleted_tenant(new.id, new.created_at);
  end if;
  return null;
end $$;

create or replace function postrider.failure_streak(
  endpoint bigint, reset timestamptz)
returns table (began_at timestamptz, status smallint, error text)
language plpgsql stable
set search_path = postrider, pg_temp
set plan_cache_mode = force_generic_plan
set enable_seqscan = off
set enable_bitmapscan = off
set enable_sort = off
set jit = off as $$
#variable_conflict use_variable
declare
  failed_at timestamptz;
  succeeded_at timestamptz;
  packed_at timestamptz;
  earliest timestamptz;
  examined int;
  seen bigint;
  since timestamptz;
  until timestamptz;
  most_periods constant int := 30;
  /*citus: homes smallint[] := partitions_of(endpoint); */
begin
  -- A generic plan locks the table of every day, but reads only the period's.
  -- Planning each call would take ten times as long.
  -- With `between`, only an index that starts with the endpoint gives the order.
  -- A sort would read all of the endpoint's attempts.
  for since, until in
    select * from attempt_periods(endpoint, 'failed') order by 1 desc
    limit most_periods
  loop
    select a.at, a.status, coalesce(a.error, a.reason)
    into failed_at, status, error
    from (select a.at, a.status, a.error, a.reason, a.outcome, a.sent
          from attempt as a
          where a.endpoint between endpoint and endpoint
            and a.at >= since and a.at < until
            and a.outcome <> 'succeeded' /*citus: and a.partition = any(homes) */
          order by a.endpoint desc, a.at desc limit 1000) as a
    where a.outcome = 'failed' and (a.sent or a.reason is distinct from 'expired')
    order by a.at desc limit 1;
    exit when found;
  end loop;
  if failed_at is null then
    return;
  end if;

  -- No index orders successes by time. The latest deliveries usually have the
  -- latest, but a retry or a stream that was blocked succeeds after newer ones.
  for since, until in
    select * from attempt_periods(endpoint, 'succeeded') order by 1 desc
  loop
    foreach examined in array array[20, 2000] loop
      select max(a.at) filter (where a.outcome = 'succeeded'), count(*), min(a.at)
      into succeeded_at, seen, earliest
      from (select a.at, a.outcome from attempt as a
            where a.endpoint between endpoint and endpoint and a.final
              and a.at >= since and a.at < until
              /*citus: and a.partition = any(homes) */
            order by a.endpoint desc, a.delivery desc limit examined) as a;
      exit when succeeded_at >= failed_at or seen < examined;
    end loop;
    select max(s.at) into packed_at
    from (select s.at from success as s
          where s.endpoint between endpoint and endpoint
            and s.at >= since and s.at < until
            /*citus: and s.partition = any(homes) */
          order by s.endpoint desc, s.block desc limit 200) as s;
    exit when coalesce(succeeded_at, packed_at) is not null or seen = examined;
  end loop;
  -- A longer streak is taken to begin where the search ended.
  if succeeded_at is null and seen = examined then
    succeeded_at := earliest - interval '1 us';
  end if;
  succeeded_at := coalesce(greatest(succeeded_at, packed_at), '-infinity');

  if failed_at > greatest(succeeded_at, reset) then
    for since, until in
      select * from attempt_periods(endpoint, 'failed') as p
      where p.until > greatest(succeeded_at, reset) order by 1 limit most_periods
    loop
      select greatest(a.started_at, succeeded_at, reset) into began_at
      from (select a.at, a.started_at, a.number, a.reason, a.outcome, a.sent
            from attempt as a
            where a.endpoint between endpoint and endpoint
              and a.outcome <> 'succeeded' and a.at > greatest(succeeded_at, reset)
              and a.at >= since and a.at < until
              /*citus: and a.partition = any(homes) */
            order by a.endpoint, a.at limit 1000) as a
      where a.outcome = 'failed' and (a.number = 0 or reset > succeeded_at)
        and (a.sent or a.reason is distinct from 'expired')
      order by a.at limit 1;
      exit when found;
    end loop;
  end if;
  return next;
end $$;

create or replace function postrider.endpoint_losses(
  endpoint bigint, since timestamptz, most int)
returns table (lost bigint, failed_at timestamptz, expired_unsent boolean)
language plpgsql stable
set search_path = postrider, pg_temp
set plan_cache_mode = force_generic_plan
set enable_seqscan = off
set enable_bitmapscan = off
set enable_sort = off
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
                           where o.partition = a.partition and o.id = a.delivery
                           /*plain*/ offset 0 /*end*/)
               and not exists (select from attempt as l
                               where l.delivery = a.delivery and l.final
                                 /*citus: and l.partition = a.partition */
                                 and l.number > a.number and l.at < horizon
                                 and l.at > since - interval '2 h'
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

/*plain*/
create trigger note_late_attempt
  after insert or update of outcome, final, status, error, reason
  on postrider.attempt
  for each row when (new.at < clock_timestamp() - interval '12 h')
  execute function postrider.note_late_attempt();
create trigger note_late_attempt after insert on postrider.success
  for each row when (new.at < clock_timestamp() - interval '12 h')
  execute function postrider.note_late_attempt('pack');
/*end*/

create or replace function postrider.tenant_scope(tenant text) returns text
language sql immutable parallel safe as $$
  select coalesce('tenant ' || split_part($1, '~', 1), '')
$$;

create or replace function postrider.attempt_traits(
  outcome text, final boolean, status smallint, error text, reason text)
returns text[]
language sql stable parallel safe as $$
  select array_remove(
    array['attempt', outcome, 'reason ' || reason,
          'error ' || nullif(postrider.failure(status, error, reason), 'internal')]
    || case when outcome <> 'succeeded'
            then array['unsuccessful',
                       case when final then 'ended ' || outcome end] end
    || case when outcome <> 'succeeded' or coalesce(status, 0) / 100 <> 2
            then array['status ' || coalesce(status, 0)::text,
                       'class ' || (coalesce(status, 0) / 100)::text] end,
    null)
$$;

create or replace function postrider.note_traits(
  day date, scopes text[], traits text[]) returns void
language plpgsql
set search_path = postrider, pg_temp
set plan_cache_mode = force_generic_plan
set enable_seqscan = off
set jit = off as $$
begin
  insert into day_trait as t (scope, trait, days)
  select distinct n.scope, n.trait, datemultirange(daterange($1, $1 + 1))
  from unnest($2, $3) as n(scope, trait)
  where (select o.days @> $1 from day_trait as o
         where o.scope = n.scope and o.trait = n.trait) is not true
  order by 1, 2
  on conflict (scope, trait) do update set days = t.days + excluded.days;
end $$;

create or replace function postrider.note_attempt_traits(
  day date, endpoints bigint[], traits text[]) returns void
language plpgsql
set search_path = postrider, pg_temp
set plan_cache_mode = force_generic_plan
set enable_seqscan = off
set jit = off as $$
begin
  perform note_traits($1, array_agg(s.scope), array_agg(n.trait))
  from unnest($2, $3) as n(endpoint, trait),
       unnest(array[''] || (
         select array[tenant_scope(e.tenant), 'endpoint ' || e.public_id]
         from endpoint as e where e.id = n.endpoint)) as s(scope);
end $$;

create or replace function postrider.days_with(
  tenant text, endpoint uuid, traits text[]) returns datemultirange
language plpgsql stable
set search_path = postrider, pg_temp
set plan_cache_mode = force_generic_plan
set enable_seqscan = off
set jit = off as $$
begin
  return (select range_intersect_agg(coalesce(
            (select t.days from day_trait as t
             where t.scope = coalesce('endpoint ' || $2, tenant_scope($1))
               and t.trait = wanted.trait), '{}'))
          from unnest($3) as wanted(trait));
end $$;

create or replace function postrider.event_days()
returns table (day date, is_indexed boolean)
language plpgsql stable set search_path = postrider, pg_temp set jit = off as $$
declare
  indexed constant datemultirange := days_with(null, null, '{events indexed}');
begin
  return query
    select d.day, indexed @> d.day and exists (
             select from pg_trigger
             where tgrelid = i.inhrelid and tgname = 'note_late_event' offset 0)
    from pg_inherits as i,
         to_date(substring(i.inhrelid::regclass::text from '_([0-9]{8})$'),
                 'YYYYMMDD') as d(day)
    where i.inhparent = 'event'::regclass and d.day is not null;
end $$;

create or replace function postrider.note_late_event() returns trigger
language plpgsql as $$
begin
  perform postrider.note_traits(
    tg_argv[0]::date, array['', postrider.tenant_scope(new.tenant)],
    array_fill('type ' || new.type, array[2]));
  return null;
end $$;

create or replace function postrider.index_events() returns boolean
language plpgsql set search_path = postrider, pg_temp set jit = off as $$
declare
  its_day date;
  child text;
  scopes text[];
  traits text[];
begin
  perform from attempt_index for update skip locked;
  if not found then
    return false;
  end if;
  for its_day in
    select day from event_days() where not is_indexed and day < utc_day() - 1
    order by day desc
  loop
    child := partition_name('event', its_day);
    begin
      continue when pg_relation_size(child::regclass) > 256 * 1024 * 1024;
      execute format('lock table %I in share row exclusive mode nowait', child);
    exception when lock_not_available or undefined_table then
      continue;
    end;
    execute format(
      'create or replace trigger note_late_event
         after insert or update of tenant, type on %I
         for each row execute function note_late_event(%L)',
      child, to_char(its_day, 'YYYY-MM-DD'));
    execute format(
      $q$select array_agg(tenant_scope(tenant)), array_agg('type ' || type)
         from (select tenant, type from %I group by type, rollup (tenant)) as e$q$,
      child)
    into scopes, traits;
    perform note_traits(its_day, scopes || array[''],
                        traits || array['events indexed']);
    return true;
  end loop;
  return false;
end $$;

create or replace function postrider.trim_traits(most int) returns boolean
language plpgsql
set search_path = postrider, pg_temp
set enable_seqscan = off
set jit = off as $$
declare
  oldest date;
  kept datemultirange;
  stale tid[];
begin
  perform from attempt_index for update skip locked;
  if not found then
    return false;
  end if;
  oldest := least((select min(day) from attempt_day),
                  (select min(day) from event_days()));
  kept := datemultirange(daterange(oldest, null));
  stale := array(select ctid from day_trait where lower(days) < oldest
                 limit most for update skip locked);
  delete from day_trait where ctid = any(stale) and not days && kept;
  update day_trait set days = days * kept where ctid = any(stale);
  return cardinality(stale) > 0;
end $$;

create or replace function postrider.with_letter_traits(traits text[])
returns text[]
language sql immutable parallel safe as $$
  select $1 || array(select 'letter ' || trait from unnest($1) as trait)
$$;

create or replace function postrider.attempt_periods(endpoint bigint, trait text)
returns table (since timestamptz, until timestamptz)
language plpgsql stable
set search_path = postrider, pg_temp
set plan_cache_mode = force_generic_plan
set enable_seqscan = off
set jit = off as $$
declare
  yesterday constant date := utc_day() - 1;
  unindexed constant datemultirange := unindexed_days();
  indexed constant datemultirange := days_with(
    null, (select e.public_id from endpoint as e where e.id = $1), array[trait]);
begin
  return query
    select yesterday::timestamp at time zone 'UTC', now() + interval '2 h'
    union all
    select coalesce(lower(days), '-infinity')::timestamp at time zone 'UTC',
           upper(days)::timestamp at time zone 'UTC'
    from (select unnest(unindexed * datemultirange(daterange(null, yesterday)))
          union all
          select daterange(lower(run) + n, lower(run) + n + 1)
          from unnest(indexed - unindexed) as run,
               generate_series(0, upper(run) - lower(run) - 1) as n) as p(days);
end $$;

revoke execute on all functions in schema postrider from public;
