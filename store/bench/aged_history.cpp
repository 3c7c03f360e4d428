#include "store/bench/aged_history.hpp"

#include "store/pg/session.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace postrider::store {

namespace {

constexpr int expired_days = 3;
constexpr int tallied_days = 7;

// One row for each event of a day. Half of them belong to the busy tenant. Of
// every 80, two meet each fate but `packed`; in an expired day all succeed.
constexpr const char* plan_day_sql = R"(
create temp table planned on commit drop as
with deleted as (
  insert into endpoint (public_id, tenant, partition, url, created_at,
                        deleted_at)
  values (gen_random_uuid(), 't' || 1 + {ago} % {others}, {ago} % 256,
          'http://127.0.0.1/', {start}, {start} + '24 h')
  returning *
), numbered as (
  select n, {start} + interval '24 h' * n / ({events} + 1) as at,
         {first} + n * {stride} as delivery,
         case when n % 2 = 0 then 'busy'
              else 't' || 1 + abs(hashint8(n + {ago} * {events}) % {others})
         end as tenant,
         case when {expired} and n / 2 % 40 > 3 then 'packed'
              else coalesce((array['retried', 'retried', 'scheduled', 'retried',
                                   'dead', 'replayed', 'cancelled', 'paused',
                                   'deleted'])[1 + n / 2 % 40], 'packed')
         end as fate
  from generate_series(1, {events}::int8) as n
)
select n, at, delivery, e.tenant, e.id as endpoint, e.partition, e.version,
       (left(uuid_at(at)::text, 14) || '7' || substr(random, 16))::uuid as event,
       random as key,
       case when fate = 'paused' and {ago} > 0 then 'cancelled'
            when fate = 'scheduled' and {ago} = 0 and n % 2 = 1 then 'waiting'
            else fate end as fate
from (select *, gen_random_uuid()::text as random from numbered) as r
join (select id, tenant, partition, version, uid from endpoint
      where deleted_at is null
      union all
      select id, tenant, partition, version, 'deleted' from deleted) as e
  on (e.uid, e.tenant) = (
    case when fate in ('paused', 'deleted') then fate else 'main' end,
    case fate when 'paused' then 'busy'
              when 'deleted' then (select tenant from deleted)
              else r.tenant end))";

// A replay or a released schedule has the id after the event's own.
constexpr const char* write_day_sql = R"(
insert into event (id, tenant, kind, type, key, content_type, first_delivery,
                   last_delivery, deliveries, payload, deliver_at)
select event, tenant, 'event', 'order.paid', key, 'application/json', delivery,
       delivery, 1,
       convert_to(rpad('{{"order":"', {payload} - 2, key) || '"}}', 'UTF8'),
       case fate when 'scheduled' then at + '1 ms'
                 when 'waiting' then at + '720 h' end
from planned order by n;

insert into event_key (tenant, key, event, fingerprint, created_at)
select tenant, key, event, sha256(uuid_send(event)), at from planned order by n;

insert into success (at, block, endpoint, endpoint_version, partition, status,
                     node, deliveries, events, durations_ms, started_ms_ago)
select max(at), block_of(delivery), endpoint, version, partition, 204, 'bench',
       array_agg(delivery order by n), array_agg(event order by n),
       array_agg(20), array_agg(25)
from planned where fate = 'packed'
group by n / 16, 2, 3, 4, 5 order by 1;

insert into attempt (at, delivery, endpoint, event, duration_ms, partition,
                     number, status, sent, final, outcome, reason, started_at,
                     node, endpoint_version)
select at + (1 + number + later) * interval '10 ms', delivery + later, endpoint,
       event, 5, partition, number, status, status is not null, final, outcome,
       reason, at, 'bench', version
from planned join (values
  ('retried',   0, 0, 503,  false, 'failed',    null),
  ('retried',   0, 1, 204,  true,  'succeeded', null),
  ('dead',      0, 0, 503,  false, 'failed',    null),
  ('dead',      0, 1, 503,  true,  'failed',    'exhausted'),
  ('replayed',  0, 0, 400,  true,  'failed',    'rejected'),
  ('replayed',  1, 0, 204,  true,  'succeeded', null),
  ('scheduled', 1, 0, 204,  true,  'succeeded', null),
  ('cancelled', 0, 0, null, true,  'cancelled', 'endpoint_disabled'),
  ('deleted',   0, 0, null, true,  'cancelled', 'endpoint_deleted')
) as a(fate, later, number, status, final, outcome, reason) using (fate)
order by 1;

insert into replayed (event, endpoint, delivery, partition, scheduled_as)
select event, endpoint, delivery + 1,
       case when fate = 'scheduled' then partition end,
       case when fate = 'scheduled' then scheduled_as(delivery, partition) end
from planned where fate in ('replayed', 'scheduled') order by n;

insert into scheduled_delivery (id, endpoint, due_at, event, partition)
select delivery, endpoint, at + '720 h', event, partition
from planned where fate = 'waiting' order by n;

insert into delivery (id, endpoint, stream, deadline, due_at, event, size,
                      partition, state)
select delivery, endpoint, 0, at + '96 h', 'infinity', event, {payload},
       partition, 'held'
from planned where fate = 'paused' order by n;

insert into audit_log (at, actor, action, object, tenant)
select at, 'bench', 'endpoint.update', endpoint, tenant
from planned where fate = 'replayed' order by n)";

// What nodes keep for 30 or 8 days. Each replay follows an incident.
constexpr const char* write_incidents_sql = R"(
insert into operation (public_id, kind, state, tenant, which, endpoints, rate,
                       upto_delivery, done, created_at, ended_at)
select gen_random_uuid(), 'replay', 'done', tenant, 'failed', array[endpoint],
       100, delivery, 1, at, at
from planned where fate = 'replayed' order by n limit 20;

insert into health_change (endpoint, at, was, became, cause, origin, reason)
select endpoint, at, was, became, 'failures', 'engine', ''
from (select * from planned where fate = 'replayed' order by n limit 20) as p,
     (values ('healthy', 'degraded'), ('degraded', 'healthy')) as s(was, became))";

constexpr const char* write_tallies_sql = R"(
insert into tally (tenant, endpoint, at, counts)
select coalesce(tenant, ''), coalesce(endpoint, 0), period,
       array[count(*), 0, 0, 0, count(*)]
from planned, date_bin('5 min', at, 'epoch') as period
group by period, rollup (tenant, endpoint)
on conflict do nothing)";

// An operator retried it an hour ago, in vain.
constexpr const char* write_old_dead_letter_sql = R"(
with chosen as (
  update attempt set status = 503, outcome = 'failed', reason = 'exhausted'
  where final and delivery = (select min(delivery) from planned
                              where fate = 'retried')
  returning *)
insert into attempt (at, delivery, endpoint, event, duration_ms, partition,
                     number, status, sent, final, outcome, reason, started_at,
                     node, endpoint_version)
select now() - interval '1 h', delivery, endpoint, event, 5, partition, 2, 503,
       true, true, outcome, reason, now() - interval '1 h', node,
       endpoint_version
from chosen)";

constexpr const char* write_expired_keys_sql = R"(
insert into event_key (tenant, key, event, fingerprint, created_at)
select 't' || 1 + n % {others}, id, id, sha256(uuid_send(id)),
       now() - interval '24 h' * ({ago} + 1 - n::float8 / {keys})
from (select n, gen_random_uuid() as id
      from generate_series(1, {keys}) as n) as given)";

constexpr const char* switch_index_triggers_sql = R"(
alter table attempt {0} trigger note_late_attempt;
alter table success {0} trigger note_late_attempt)";

// As nodes would have done when each day went by.
constexpr const char* index_history_sql =
    "select index_attempts(100) or index_events()";

class history_writer {
public:
  history_writer(session& link, const history_plan& plan)
      : link_{link}, plan_{plan} {}

  void write_expired_keys() {
    link_.execute(fmt::format(fmt::runtime(write_expired_keys_sql),
                              fmt::arg("others", plan_.tenants - 2),
                              fmt::arg("ago", oldest_ + 1),
                              fmt::arg("keys", plan_.expired_keys)));
  }

  /// An expired day is a calendar day; the others count back from now.
  void write_day(int ago) {
    const bool expired = ago > plan_.kept_days;
    const auto start =
        expired ? fmt::format("(date_trunc('day', timestamptz '{}') "
                              "- interval '{} days')",
                              now_, ago)
                : fmt::format("(timestamptz '{}' - interval '{} days')", now_,
                              ago + 1);
    const bool stored = ago < plan_.days || ago >= plan_.dead_letter_day();
    const bool tallied = ago < tallied_days || expired;
    if (!stored && (expired || !tallied))
      return;
    if (stored)
      link_.execute(
          fmt::format("select make_partition(parent, {}::date + later) "
                      "from unnest(array['event', 'attempt']) as parent, "
                      "generate_series(0, {}) as later",
                      start, expired ? 0 : 1));
    std::string sql = plan_day_sql;
    if (stored)
      sql += fmt::format("; {}", write_day_sql);
    if (stored && (ago < 29 || expired))
      sql += fmt::format("; {}", write_incidents_sql);
    if (tallied)
      sql += fmt::format("; {}", write_tallies_sql);
    if (ago == plan_.dead_letter_day())
      sql += fmt::format("; {}", write_old_dead_letter_sql);
    link_.execute(fmt::format(
        fmt::runtime(sql), fmt::arg("ago", ago), fmt::arg("start", start),
        fmt::arg("expired", expired), fmt::arg("first", first_id(ago)),
        fmt::arg("stride", stride_), fmt::arg("events", plan_.daily_events),
        fmt::arg("others", plan_.tenants - 2),
        fmt::arg("payload", plan_.payload)));
  }

  void advance_sequence() {
    link_.execute(
        fmt::format("select setval('delivery_id', {})", first_id(-1)));
  }

  int oldest() const { return oldest_; }

private:
  std::int64_t first_id(int ago) const {
    return (oldest_ - ago) * (plan_.daily_events + 1) * stride_;
  }

  session& link_;
  const history_plan& plan_;
  int oldest_ = plan_.dead_letter_day() + expired_days - 1;
  /// Between ids, so that even a small day has many blocks of packs.
  std::int64_t stride_ = std::max<std::int64_t>(3, 65'536 / plan_.daily_events);
  std::string now_ = link_.execute("select now()")[0][0].c_str();
};

} // namespace

void write_history(session& link, const history_plan& plan,
                   const std::function<void()>& after_day) {
  link.execute("select make_partitions(7)");
  history_writer writer{link, plan};
  // Indexing whole days afterwards is much faster than row by row.
  link.execute(fmt::format(switch_index_triggers_sql, "disable"));
  link.execute(fmt::format(
      "update attempt_index set days = daterange(null, utc_day() - {})",
      writer.oldest() + 1));
  writer.write_expired_keys();
  for (int ago = writer.oldest(); ago >= 0; --ago) {
    writer.write_day(ago);
    after_day();
  }
  writer.advance_sequence();
  link.execute(fmt::format(switch_index_triggers_sql, "enable"));
  while (link.execute(index_history_sql)[0][0].as<bool>())
    after_day();
}

} // namespace postrider::store
