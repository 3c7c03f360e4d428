#include "store/catalog/deliveries/recovery_start.hpp"

#include "store/catalog/deliveries/missed_query.hpp"
#include "store/catalog/deliveries/operation_start.hpp"
#include "store/catalog/endpoints/catalog_endpoints.hpp"
#include "store/catalog/fresh_id.hpp"

namespace postrider::store {

namespace {

constexpr double queued_recovery_rate = 500;
constexpr int operations_left_free = 10;
constexpr int operations_left_to_tenant = 1;

// With an open circuit, it is the next probe that the endpoint waits for.
constexpr const char* recovered_endpoint_sql = R"(
select e.id, e.tenant, h.state is not distinct from 'disabled' as disabled,
       case when h.state = 'healthy'
             and h.not_before > greatest(now(), h.handover_until)
            then postrider.epoch_ms(h.not_before) end as paused_until,
       coalesce(pg_sequence_last_value('postrider.delivery_id'), 0) as last
from postrider.endpoint e
left join postrider.endpoint_health h on h.endpoint = e.id
where e.public_id = $1::uuid and e.deleted_at is null)";

// The second statement sees an operator who has just disabled the endpoint.
constexpr const char* lock_recovered_sql =
    "select from postrider.endpoint where id = $1::int8 for no key update";

constexpr const char* same_recovery_sql = R"(
select public_id from postrider.operation
where state = 'running' and kind = 'recover' and endpoints[1] = $1::int8
  and postrider.epoch_ms(since) is not distinct from $2::int8
  and postrider.epoch_ms(until) is not distinct from $3::int8
limit 1)";

// Due by `due_at`, as every kind that the first release does not know.
constexpr const char* new_recovery_sql = R"(
insert into postrider.operation (
  public_id, kind, tenant, which, endpoints, since, until, rate, after_delivery,
  upto_delivery, total, next_at, due_at)
values ($1::uuid, 'recover', $2, 'failed', array[$3::int8],
        timestamptz 'epoch' + $4::int8 * interval '1 ms',
        timestamptz 'epoch' + $5::int8 * interval '1 ms', $6::float8, $7::int8,
        $8::int8, $9::int8, 'infinity', now()))";

// Claims the next one for a minute. It waits for a recovery of the endpoint
// that is running, since that one leaves out what has failed after its start.
constexpr const char* next_queued_recovery_sql = R"(
with running as materialized (
  select tenant, kind, endpoints[1] as endpoint from postrider.operation
  where state = 'running')
update postrider.missed t set recover_at = now() + interval '1 min'
where endpoint = (
  select m.endpoint from postrider.missed m
  where m.recover_at <= now() and (select count(*) from running) < $1::int4
    and m.tenant <> all(array(select tenant from running where tenant is not null
                              group by tenant having count(*) >= $2::int4))
    and m.endpoint <> all(array(select endpoint from running
                                where kind = 'recover'))
  order by m.recover_at limit 1 for no key update skip locked)
returning endpoint,
          (select public_id from postrider.endpoint where id = t.endpoint) as id)";

constexpr const char* take_queued_recovery_sql = R"(
update postrider.missed set recover_at = null where endpoint = $1::int8)";

/// Enabling a healthy endpoint changes nothing else.
void end_retry_after(transaction& work, const recovered_endpoint& of) {
  if (!of.paused_until)
    return;
  work.exec_params(lock_recovered_sql, of.key);
  if (const auto now = find_recovered(work, of.id); now && now->paused_until)
    operate_endpoint(work, of.key, of.id, health_action::enable, "");
}

} // namespace

std::optional<recovered_endpoint> find_recovered(transaction& work,
                                                 const uuid& id) {
  const auto rows = work.exec_params(recovered_endpoint_sql, to_string(id));
  if (rows.empty())
    return std::nullopt;
  const auto row = rows[0];
  return recovered_endpoint{row["id"].as<std::int64_t>(),
                            id,
                            text_of(row["tenant"]),
                            row["disabled"].as<bool>(),
                            optional_time_of(row["paused_until"]),
                            row["last"].as<std::int64_t>()};
}

started_recovery begin_recovery(transaction& work, const recovered_endpoint& of,
                                const missed_period& period, double rate) {
  const auto since = number_of(period.since);
  const auto until = number_of(period.until);
  const auto tally = missed_query{work, of.key, period}.count(work);
  end_retry_after(work, of);
  lock_operation_starts(work);
  const auto same = work.exec_params(same_recovery_sql, of.key, since, until);
  if (!same.empty())
    return {id_of(same[0][0])};
  refuse_crowd(work, of.tenant);
  const auto id = fresh_id();
  work.exec_params0(
      new_recovery_sql, to_string(id), of.tenant, of.key, since, until, rate,
      tally.complete ? tally.after : 0,
      tally.complete ? tally.upto : of.last_delivery,
      // The end of a pause makes some of the counted retries due by itself.
      tally.count.more || of.paused_until ? std::nullopt
                                          : std::optional{tally.count.total});
  return {id, true};
}

bool start_queued_recovery(session& link) {
  if (link.poll("select from postrider.missed where recover_at <= now() "
                "order by recover_at limit 1")
          .empty())
    return false;
  const auto next = link.run([](transaction& work) {
    return work.exec_params(
        next_queued_recovery_sql, operation_row::most - operations_left_free,
        operation_row::most_of_tenant - operations_left_to_tenant);
  });
  if (next.empty())
    return false;
  link.run([&](transaction& work) {
    if (!next[0]["id"].is_null())
      if (const auto of = find_recovered(work, id_of(next[0]["id"]));
          of && !of->is_disabled)
        begin_recovery(work, *of, {}, queued_recovery_rate);
    work.exec_params0(take_queued_recovery_sql,
                      next[0]["endpoint"].as<std::int64_t>());
  });
  return true;
}

} // namespace postrider::store
