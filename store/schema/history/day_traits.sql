-- `day_trait` says which past days have rows of a tenant or an endpoint, and of
-- which kinds, so that a list skips the others. It may name a day that has no
-- such row, but never leaves out an indexed day that has one.
--
-- For attempts, `index_attempts` fills it for the days of day_index.sql. A day
-- of events is indexed by `index_events`.

-- The history of a deleted tenant keeps the scope that it had.
create or replace function postrider.tenant_scope(tenant text) returns text
language sql immutable parallel safe as $$
  select coalesce('tenant ' || split_part($1, '~', 1), '')
$$;

-- store/catalog/deliveries/matching_days.cpp asks for these. An ordinary
-- success has only the first two.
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

-- A dead letter or a cancellation has each trait a second time, unless it had
-- been replayed, or retried to another end, when its day was indexed.
create or replace function postrider.with_letter_traits(traits text[])
returns text[]
language sql immutable parallel safe as $$
  select $1 || array(select 'letter ' || trait from unnest($1) as trait)
$$;

-- The arrays are parallel. A row that has the day already is not locked.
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

-- The arrays are parallel.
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

-- The indexed days on which the endpoint, else the tenant, else anyone has had
-- each of these traits.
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

-- The periods until 2 hours from now in which an endpoint can have attempts with
-- this trait: from yesterday on, each indexed day, and each run of other days.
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

-- The days that have a table of events. One is indexed only while its table has
-- the trigger, which a copy that has taken its place lacks.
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

-- For a row that enters an indexed day. Only such days have this trigger, so
-- publishing does not pay for it.
create or replace function postrider.note_late_event() returns trigger
language plpgsql as $$
begin
  perform postrider.note_traits(
    tg_argv[0]::date, array['', postrider.tenant_scope(new.tenant)],
    array_fill('type ' || new.type, array[2]));
  return null;
end $$;

-- Indexes the newest day of events that is due, and returns whether there was
-- one. This reads the payloads too, so it leaves out days above 256 MiB. A list
-- returns a cursor before it has passed so many events.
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

-- Removes the days that are gone from up to `most` rows, and returns whether
-- there were any.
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
