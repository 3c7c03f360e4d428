#pragma once

// The only clock is the database's: a node says how long, never when. now() is
// when the transaction began, so a wait for a lock makes a lease shorter.

namespace postrider::store::statements {

inline constexpr const char* renew_node_lease = R"(
select postrider.renew_node_lease(
  $1::uuid, $2::text, $3::text, $4::text, $5::bool, $6::int4, $7::text, $8::text,
  $9::int8, $10::bool, $11::int8, nullif($12::text, '')::int8, $13::bool,
  $14::float8::real, $15::float8::real, $16::text[], $17::int4[],
  $18::int8 * interval '1 ms'))";

inline constexpr const char* sweep_nodes =
    "select postrider.sweep_nodes($1::uuid, $2::int8 * interval '1 ms')";

/// One row for each other working node, or one without a node. $3 is the role.
inline constexpr const char* survey_nodes = R"(
with counted as (
  select count(*) as partitions, sum(epoch)::int8 as epochs,
         count(*) filter (where owner is null
                          or owner <> $1::uuid and expires_at <= now()) as free
  from postrider.partition
), working as materialized (
  select n.id, n.role, n.role <> 'api' as serves, n.processor, n.impaired,
         l.joining, l.load, l.heaviest, l.tenants, l.claims
  from postrider.node n, postrider.lease_of(n.id) l
  where n.id <> $1::uuid and n.standing = 'working' and not n.drain
    and coalesce(l.expires_at > now(),
                 n.heartbeat_at > now() - $2::int8 * interval '1 ms')
), others as (
  select * from working
  left join (select owner as id, count(*) as held from postrider.partition
             where expires_at > now() group by owner) as o using (id)
  where case when $3::text = 'process' then processor else serves end
)
select partitions, epochs, free, me.drain, o.id, o.held, o.impaired, o.joining,
       o.load, o.heaviest, o.tenants <> '{}' as has_claims,
       exists (select from working where role in ('all', $3::text)
                                     and not processor and impaired = 'no')
         as can_replace,
       $3::text = 'process' and exists (select from working where serves) as yields,
       (select postrider.older_node('node_leases')) is not null as has_older_node,
       (extract(epoch from clock_timestamp()) * 1000)::int8 as clock
from counted cross join postrider.node me left join others o on true
where me.id = $1::uuid order by o.id)";

inline constexpr const char* claims_of_node = R"(
select tenant, l.claims[4 * n::int - 3], l.claims[4 * n::int - 2],
       l.claims[4 * n::int - 1], l.claims[4 * n::int]
from postrider.lease_of($1::uuid) l, unnest(l.tenants) with ordinality t(tenant, n))";

/// The node's leases, and the reservations that it has left of former ones.
inline constexpr const char* held_leases = R"(
with reserved as materialized (
  select * from postrider.reservation where expires_at > now())
select p.id, p.epoch, p.crashes, p.load, false as handed_over,
       case when p.suspect_crashes >= $2::int4 then p.suspect end as culprit,
       case when exists (select from reserved) then array_to_string(array(
         select distinct unnest(r.scopes) from reserved r
         where r.partition = p.id and r.epoch < p.epoch order by 1), ' ')
         else '' end as reserved
from postrider.partition p where p.owner = $1::uuid
union all
select r.partition, r.epoch, 0, 0, true, null, '' from reserved r
where r.node = $1::uuid and r.expires_at = postrider.until_node_expires()
order by 1)";

inline constexpr const char* free_partitions = R"(
select id from postrider.partition
where owner is null or owner <> $1::uuid and expires_at <= now() order by id)";

// A row that another node renews or takes at this moment is passed over; one
// that was renewed before the lock is looked at again and found taken. What
// this node let expire itself is renewed by its next heartbeat, which also ties
// the new leases to the node's. $4 is the partitions, in order of preference.
inline constexpr const char* acquire_leases = R"(
with free as (
  select id, owner is not null as crashed
  from postrider.partition f
  join unnest($4::int2[]) with ordinality as wanted(id, place) using (id)
  where (owner is null or owner <> $1::uuid and expires_at <= now())
    and not exists (select from postrider.reservation r
                    where r.partition = f.id and r.node = $1::uuid
                      and r.expires_at = postrider.until_node_expires())
  order by place limit $3::int4 for update of f skip locked
)
update postrider.partition p
set owner = $1::uuid, epoch = p.epoch + 1,
    expires_at = now() + $2::int8 * interval '1 ms',
    taken_at = now(), handling = null, crashes = p.crashes + crashed::int,
    load = case when crashed then 0 else p.load end,
    suspect = case when crashed then coalesce(p.handling, p.suspect)
              else p.suspect end,
    suspect_crashes = case when not crashed or p.handling is null
                           then p.suspect_crashes
                           when p.handling = p.suspect
                           then p.suspect_crashes + 1 else 1 end
from free where p.id = free.id
returning p.id)";

inline constexpr const char* mark_delivery = R"(
update postrider.partition set handling = nullif($4::int8, 0)
where id = $2::int4 and epoch = $3::int8 and owner = $1::uuid)";

inline constexpr const char* release_leases = R"(
select postrider.release_leases($1::uuid, $2::int2[], $3::int8[], $4::real[],
                                $5::text[], $6::text[]))";

} // namespace postrider::store::statements
