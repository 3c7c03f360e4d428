-- The condition of each endpoint and source that is not ok. It is derived from
-- the other tables, and any node rebuilds it.
create table postrider.problem (
  endpoint   bigint not null default 0,              -- 0 for a source
  source     text collate "C" not null default '',
  tenant     text collate "C" not null,              -- empty for an outbox source
  number     bigint generated always as identity,
  state      text collate "C" not null,
  cause      text collate "C" not null,
  severity   smallint not null,                      -- lower is worse
  since      timestamptz not null,
  waiting    bigint not null default 0 check (waiting between 0 and 1e12),
  lost       bigint not null default 0 check (lost between 0 and 1e12),
  more       boolean not null default false,
  detail     text not null default '',
  blocked_by text not null default '',
  checked_at timestamptz not null default now(),
  primary key (endpoint, source, tenant)
) with (fillfactor = 50, autovacuum_vacuum_scale_factor = 0.2);
create index problem_tenant on postrider.problem (tenant);

-- The progress of the nodes' search for problems.
create table postrider.problem_scan (
  id             boolean primary key default true check (id),
  scanned_at     timestamptz,
  completed_at   timestamptz, -- of the last scan that left no suspect unchecked
  next_at        timestamptz not null default now(),
  after_endpoint bigint not null default 0
) with (fillfactor = 20);
insert into postrider.problem_scan default values;

-- The first request that a webhook source accepted after its last rejection.
create table postrider.webhook_acceptance (
  source text collate "C" primary key
         references postrider.webhook_source on delete cascade,
  at     timestamptz not null
);

-- An older node would record no acceptances, and would take the added counts of
-- a tally for attempts.
insert into postrider.feature values ('conditions', 116, false);

-- An endpoint's last failed attempt, and the first one that came after both
-- `reset` and its last success. A retry of what failed before that success does
-- not begin a streak, and neither does an expiry without a request.
create or replace function postrider.failure_streak(
  endpoint bigint, reset timestamptz)
returns table (began_at timestamptz, status smallint, error text)
language plpgsql stable
set search_path = postrider, pg_temp
set plan_cache_mode = force_generic_plan
set enable_seqscan = off
set enable_bitmapscan = off
set jit = off as $$
#variable_conflict use_variable
declare
  failed_at timestamptz;
  succeeded_at timestamptz;
  packed_at timestamptz;
  -- Spares the lookups in the empty tables of the coming days.
  horizon timestamptz := now() + interval '2 h';
  /*citus: homes smallint[] := partitions_of(endpoint); */
begin
  -- With `between`, only an index that starts with the endpoint gives the order.
  select a.at, a.status, coalesce(a.error, a.reason)
  into failed_at, status, error
  from (select a.at, a.status, a.error, a.reason, a.outcome, a.sent
        from attempt as a
        where a.endpoint between endpoint and endpoint and a.at < horizon
          and a.outcome <> 'succeeded' /*citus: and a.partition = any(homes) */
        order by a.endpoint desc, a.at desc limit 1000) as a
  where a.outcome = 'failed' and (a.sent or a.reason is distinct from 'expired')
  order by a.at desc limit 1;
  if not found then
    return;
  end if;

  -- No index orders successes by time, but the latest deliveries have the latest.
  select max(a.at) into succeeded_at
  from (select a.at
        from (select a.at, a.outcome, a.endpoint, a.delivery from attempt as a
              where a.endpoint between endpoint and endpoint and a.final
                and a.at < horizon /*citus: and a.partition = any(homes) */
              order by a.endpoint desc, a.delivery desc limit 2000) as a
        where a.outcome = 'succeeded'
        order by a.endpoint desc, a.delivery desc limit 20) as a;
  -- A longer streak is taken to begin where the search ended.
  if succeeded_at is null then
    select a.at into succeeded_at from attempt as a
    where a.endpoint between endpoint and endpoint and a.final
      and a.at < horizon /*citus: and a.partition = any(homes) */
    order by a.endpoint desc, a.delivery desc offset 1999 limit 1;
    succeeded_at := succeeded_at - interval '1 us';
  end if;
  select max(s.at) into packed_at
  from (select s.at from success as s
        where s.endpoint between endpoint and endpoint and s.at < horizon
          /*citus: and s.partition = any(homes) */
        order by s.endpoint desc, s.block desc limit 200) as s;
  succeeded_at := coalesce(greatest(succeeded_at, packed_at), '-infinity');

  if failed_at > greatest(succeeded_at, reset) then
    select greatest(a.started_at, succeeded_at, reset) into began_at
    from (select a.at, a.started_at, a.number, a.reason, a.outcome, a.sent
          from attempt as a
          where a.endpoint between endpoint and endpoint
            and a.outcome <> 'succeeded' and a.at > greatest(succeeded_at, reset)
            and a.at < horizon /*citus: and a.partition = any(homes) */
          order by a.endpoint, a.at limit 1000) as a
    where a.outcome = 'failed' and (a.number = 0 or reset > succeeded_at)
      and (a.sent or a.reason is distinct from 'expired')
    order by a.at limit 1;
  end if;
  return next;
end $$;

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

-- The oldest open delivery's event, for up to `most` endpoints above `after`.
create or replace function postrider.first_deliveries(after bigint, most int)
returns table (endpoint bigint, event uuid)
language sql stable as $$
  /*plain*/
  with recursive heads as (
    (select d.endpoint, d.event from postrider.delivery as d
     where d.endpoint > $1 order by d.endpoint, d.id + 0 limit 1)
    union all
    select n.* from heads as h cross join lateral (
      select d.endpoint, d.event from postrider.delivery as d
      where d.endpoint > h.endpoint order by d.endpoint, d.id + 0 limit 1) as n)
  select * from heads limit $2
  /*end*/
  /*citus:
  select d.endpoint, min(d.event::text collate "C")::uuid
  from postrider.delivery as d where d.endpoint > $1
  group by d.endpoint order by d.endpoint limit $2 */
$$;

-- The endpoints that have had a dead letter since a time.
create or replace function postrider.dead_lettered_endpoints(since timestamptz)
returns table (endpoint bigint)
language sql stable as $$
  select distinct a.endpoint from postrider.attempt as a
  where a.outcome <> 'succeeded' and a.at >= $1
    and a.outcome = 'failed' and a.final
$$;

create or replace function postrider.forget_problem() returns trigger
language plpgsql set search_path = postrider, pg_temp as $$
begin
  delete from problem where endpoint = new.id;
  return null;
end $$;

create trigger forget_problem after update of deleted_at on postrider.endpoint
  for each row when (new.deleted_at is not null)
  execute function postrider.forget_problem();

revoke execute on all functions in schema postrider from public;
