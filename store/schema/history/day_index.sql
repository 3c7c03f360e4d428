-- `attempt` and `success` are partitioned by time, but mostly searched by
-- delivery id. These functions maintain and use an index from ids to days, so
-- that a lookup reads the same few days however many there are. Nodes use it
-- through store/queue/attempt_days.hpp. On Citus no day is ever indexed.
-- day_traits.sql has the part that serves filters.

-- The days that every lookup reads. Yesterday is among them even if the clock
-- was set back, which gives `index_attempts` a day to notice that.
create or replace function postrider.unindexed_days() returns datemultirange
language plpgsql stable set search_path = postrider, pg_temp as $$
begin
  return '{(,)}'::datemultirange - coalesce(
    (select multirange(i.days * daterange(null, utc_day() - 1))
     from attempt_index as i), '{}');
end $$;

-- The days that can have attempts of the deliveries in these ranges of ids. A
-- wide range is compared only with each day's bounds.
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

-- The time after which a delivery has no attempt, except in the last 3 days.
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

-- Whether a delivery can have an attempt at `at` that follows its attempt at
-- `after`. It is inlined, and makes a lookup for each row of a query skip the
-- other days. It allows for a clock that was set back by 2 hours.
create or replace function postrider.may_follow(
  delivery bigint, after timestamptz, at timestamptz) returns boolean
language sql stable as $$
  select $3 > $2 - interval '2 h'
    and ($3 >= now() - interval '72 h'
         or $3 < case when $2 >= now() - interval '70 h' then $2
                      else postrider.end_of_old_attempts($1) end)
$$;

-- The attempts, packed or not, of the deliveries from `first` to `last`; with
-- `event`, only of that event.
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

-- For a row that is written with an old time, since `index_attempts` may have
-- passed its day.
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

-- The day's tables that are partitions of `attempt` or `success`.
create or replace function postrider.attempt_tables(day date)
returns table (child regclass, is_packed boolean)
language sql stable as $$
  select i.inhrelid::regclass, parent = 'success'
  from unnest(array['attempt', 'success']) as parent
  join pg_inherits as i
    on i.inhrelid = to_regclass('postrider.' || postrider.partition_name(parent, $1))
$$;

-- Indexes up to `most` blocks, or else removes a dropped day from the index.
-- Returns whether it made progress. It reads the rows of those blocks.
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
