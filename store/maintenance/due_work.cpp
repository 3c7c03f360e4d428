#include "store/maintenance/due_work.hpp"

#include "store/pg/session.hpp"

#include <utility>

namespace postrider::store {

namespace {

constexpr const char* pass_start_sql = R"(
select coalesce(pg_sequence_last_value('postrider.delivery_id'), 0),
       (extract(epoch from now()) * 1000000)::int8)";

// A held delivery counts while its endpoint releases, or awaits a probe that
// was due at the start or follows a successful one. With $3, so does a blocked
// delivery whose predecessor has ended. A scheduled delivery that was due at
// the start counts, before and after it gets its new id.
constexpr const char* remainder_sql = R"(
with pass as (
  select timestamptz 'epoch' + $2::int8 * interval '1 us' as began
), owned as materialized (
  select p.id, postrider.lease_expiry(p) > now() as leased, n.role, n.standing,
         n.drain,
         n.seen_at > (select began from pass)
           and n.seen_at > now() - n.lease_ms / 3 * interval '1 ms'
           and n.standing <> 'stalled' as alive
  from postrider.partition p
  left join (select o.*, postrider.last_heartbeat(o) as seen_at
             from postrider.node o offset 0) n on n.id = p.owner
), unreleased as materialized (
  select id from postrider.scheduled_delivery
  where due_at <= (select began from pass) order by due_at, id limit 1
), due as materialized (
  select d.partition, count(*) as n, sum(d.id + d.attempts) as total
  from postrider.delivery d
  left join postrider.endpoint_health h on h.endpoint = d.endpoint
  where d.partition = any(array(
          select id from owned
          where (leased and alive and role <> 'api' and standing = 'working'
                 and not drain) is not true))
    and (d.id <= $1::int8 or d.scheduled_for <= (select began from pass))
    and (d.due_at is null or d.due_at <= now()
         or d.state = 'held' and (h.releasing or h.state <> 'healthy')
         or $3::bool and d.blocked_at is not null
            and postrider.blocker_of(d.endpoint, d.stream,
                  postrider.stream_position(d.stream_order, d.id)) is null)
    and (h.paused or h.not_before > now()
         or h.trial_at > case when h.cause = 'trial' then now()
                              else (select began from pass) end) is not true
  group by d.partition
)
select coalesce(sum(n), 0)::int8 + (select count(*) from unreleased),
       (coalesce(sum(total), 0)
        + coalesce((select id from unreleased), 0))::text,
       coalesce(bool_or(partition in (select id from owned
                                      where leased and alive is not true)),
                false)
from due)";

} // namespace

due_work::due_work(database where)
    : link_{std::make_unique<session>(std::move(where), "postrider process")} {}

due_work::~due_work() = default;

void due_work::begin_pass() {
  link_->run([this](transaction& work) {
    const auto row = work.exec1(pass_start_sql);
    last_delivery_ = row[0].as<std::int64_t>();
    began_ = row[1].as<std::int64_t>();
  });
}

bool due_work::is_relayed(const std::string& source) {
  constexpr const char* sql = R"(
select from postrider.source
where name = $1 and state <> 'starting'
  and reported_at > timestamptz 'epoch' + $2::int8 * interval '1 us')";
  return link_->run([&](transaction& work) {
    return !work.exec_params(sql, source, began_).empty();
  });
}

due_work::remainder due_work::remaining() {
  return link_->run([this](transaction& work) {
    const auto count = [&](bool unblocked) {
      const auto row =
          work.exec_params1(remainder_sql, last_delivery_, began_, unblocked);
      return remainder{row[0].as<std::int64_t>(), row[1].as<std::string>(),
                       row[2].as<bool>()};
    };
    // Examining blocked deliveries costs a lookup each.
    auto due = count(false);
    return due.deliveries > 0 ? due : count(true);
  });
}

} // namespace postrider::store
