#pragma once

// In each, $1 is the tenant, or null for all.

namespace postrider::store::statements {

/// The latest sample, unless the node that takes one every 5 s has stopped.
inline constexpr const char* overview_sample = R"(
select least(greatest(oldest_ms, 0), 3153600000000)
from postrider.backlog_sample
where sampled_at between now() - interval '12 s' and now() + interval '1 s')";

/// The counts by state, and the endpoints worth examining. `firsts` has for
/// each a delivery id at which its queue is known to start, or 0.
inline constexpr const char* overview_candidates = R"(
with unhealthy as materialized (
  select h.endpoint, h.state, h.paused, h.releasing, h.since, h.paused_at
  from postrider.endpoint_health h
  join postrider.endpoint e on e.id = h.endpoint
  where (h.state <> 'healthy' or h.paused or h.releasing)
    and e.deleted_at is null and ($1::text is null or e.tenant = $1)
), failing as materialized (
  select endpoint,
         score * (1 - date_part('epoch', now() - failed_at) / 3700) as score
  from postrider.failing_endpoint
  where failed_at between now() - interval '1 h' and now() + interval '1 h'
    and ($1::text is null or endpoint in (select id from postrider.endpoint
                                          where tenant = $1))
), late as (
  select l.endpoint, l.delivery
  from postrider.backlog_sample s, unnest(s.endpoints, s.deliveries)
       as l(endpoint, delivery)
), others(endpoint) as (
  (select endpoint from unhealthy left join failing using (endpoint)
   where state in ('degraded', 'suspended')
   order by score desc nulls last, since limit 20)
  union all
  (select endpoint from unhealthy where paused order by paused_at desc limit 20)
  union all
  (select endpoint from unhealthy where releasing order by since limit 20)
  union all
  (select endpoint from failing order by score desc limit 50)
  union all
  -- The sample may be 30 s old, and has one endpoint for each partition. Any
  -- busy endpoint has the last two causes at times, without being behind.
  (select b.endpoint
   from postrider.node_bottleneck,
        unnest(endpoints, causes) as b(endpoint, cause)
   where sampled_at > now() - interval '15 s' and cause <> 'circuit_breaker'
     and (exists (select from late) or cause not in ('ordering', 'concurrency'))
   limit 200)
  union all
  (select endpoint from postrider.delivery
   where due_at < now() - interval '5 s' and due_at < 'infinity'
   order by due_at limit 50)
  union all
  -- Blocked in a strict stream.
  (select endpoint from postrider.delivery
   where due_at > '6000-01-01' and due_at < 'infinity'
   order by due_at limit 200)
  union all
  (select id from postrider.endpoint where tenant = $1 and deleted_at is null
   order by id desc limit 1000)
), candidates as (
  select endpoint, max(delivery) as delivery
  from (select * from late union all select endpoint, 0 from others) c
  group by endpoint
)
select *
from (select count(*) filter (where state = 'degraded') as degraded,
             count(*) filter (where state = 'suspended') as suspended,
             count(*) filter (where state = 'disabled') as disabled,
             count(*) filter (where paused) as paused
      from unhealthy) counts,
     (select coalesce(array_agg(endpoint), '{}') as endpoints,
             coalesce(array_agg(delivery), '{}') as firsts,
             greatest(count(*), 1) as candidates
      from candidates) lists)";

/// What waits for each of the endpoints $2, starting at the deliveries $3. Up
/// to $4 retries are skipped to find an endpoint's first other delivery.
inline constexpr const char* overview_waits = R"(
select e.id, e.public_id, e.tenant, coalesce(h.state, 'healthy') as state,
       coalesce(h.paused, false) as paused,
       exists (select from postrider.failing_endpoint f where f.endpoint = e.id
               and f.failed_at > now() - interval '1 h') as failing,
       postrider.epoch_ms(now()) as now_ms,
       head.event as head_event, head.state = 'held' as head_held,
       postrider.ms_until(now() + e.max_age) - postrider.ms_until(head.deadline)
         as head_age_ms,
       (select -postrider.ms_until(d.due_at)
        from postrider.retrying_deliveries(e.id, '-infinity', 1) d)
         as retry_lag_ms,
       case when e.ordering = 'strict' then
         (select -postrider.ms_until(min(d.blocked_at))
          -- Due at the end of its gap timeout, or without one after 6000.
          from (values (now(), $4::int4), ('6000-01-01', 1)) as w(after, most)
          cross join postrider.retrying_deliveries(e.id, w.after, w.most) d)
       end as blocked_ms
from unnest($2::int8[], $3::int8[]) as c(endpoint, first)
cross join lateral (select * from postrider.endpoint where id = c.endpoint
                    offset 0) e
left join postrider.endpoint_health h on h.endpoint = e.id
left join lateral (
  select coalesce(postrider.uuid_at(d.scheduled_for), d.event) as event,
         d.deadline, d.state
  from postrider.open_deliveries(e.id, c.first, $4::int4) d
  where d.state <> 'retrying' and isfinite(d.deadline) limit 1) head on true
where e.deleted_at is null and ($1::text is null or e.tenant = $1))";

/// The last hour's attempts and the bottleneck of the endpoints $2. Every
/// attempt is in one of the duration buckets, which follow the four outcomes.
inline constexpr const char* overview_attempts = R"(
select e.id, sums.succeeded,
       greatest(sums.attempts - sums.succeeded, 0) as failed,
       (select b.causes[array_position(b.endpoints, e.id)]
        from postrider.partition p
        join postrider.node_bottleneck b on b.node = p.owner
        where p.id = e.partition and b.sampled_at > now() - interval '15 s'
          and array_ndims(b.endpoints) = 1) as bottleneck
from postrider.endpoint e
cross join lateral (
  select coalesce(sum(n) filter (where place = 1), 0)::int8 as succeeded,
         coalesce(sum(n) filter (where place between 5 and 33), 0)::int8 as attempts
  from postrider.tally t, unnest(t.counts) with ordinality as c(n, place)
  where t.tenant = e.tenant and t.endpoint = e.id
    and t.at > now() - interval '65 min' and n between 1 and 1099511627776) sums
where e.id = any($2::int8[]) and ($1::text is null or e.tenant = $1))";

} // namespace postrider::store::statements
