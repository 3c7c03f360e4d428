#include "core/public_id.hpp"
#include "store/catalog/access/catalog_audit.hpp"
#include "store/catalog/deliveries/missed_query.hpp"
#include "store/catalog/deliveries/operation_start.hpp"
#include "store/catalog/foreign.hpp"
#include "store/catalog/fresh_id.hpp"
#include "store/catalog/older_node.hpp"

namespace postrider::store {

namespace {

constexpr const char* recovered_endpoint_sql = R"(
select e.id, e.tenant, h.state is not distinct from 'disabled' as disabled,
       coalesce(pg_sequence_last_value('postrider.delivery_id'), 0) as last
from postrider.endpoint e
left join postrider.endpoint_health h on h.endpoint = e.id
where e.public_id = $1::uuid and e.deleted_at is null)";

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

} // namespace

std::optional<missed_count> count_missed(catalog& db, const uuid& endpoint,
                                         const missed_period& period,
                                         int most) {
  return db.state().link.run(
      [&](transaction& work) -> std::optional<missed_count> {
        const auto found =
            work.exec_params(recovered_endpoint_sql, to_string(endpoint));
        if (found.empty())
          return std::nullopt;
        refuse_foreign(db.state().by, text_of(found[0]["tenant"]));
        const auto key = found[0]["id"].as<std::int64_t>();
        return missed_query{key, period}.count(work, most).count;
      });
}

std::variant<operation_row, recover_refusal>
recover_missed(catalog& db, const uuid& endpoint, const missed_period& period,
               double rate) {
  using result = std::variant<operation_row, recover_refusal>;
  return db.state().link.run([&](transaction& work) -> result {
    const auto found =
        work.exec_params(recovered_endpoint_sql, to_string(endpoint));
    if (found.empty())
      return recover_refusal::no_endpoint;
    if (found[0]["disabled"].as<bool>())
      return recover_refusal::endpoint_disabled;
    require_feature(work, "recover", "recover");
    const auto key = found[0]["id"].as<std::int64_t>();
    const auto tenant = text_of(found[0]["tenant"]);
    const auto since = number_of(period.since);
    const auto until = number_of(period.until);
    const auto tally = missed_query{key, period}.count(work);
    lock_operation_starts(work);
    const auto same = work.exec_params(same_recovery_sql, key, since, until);
    if (!same.empty())
      return find_operation(work, id_of(same[0][0])).value();
    refuse_crowd(work, tenant);
    const auto id = fresh_id();
    work.exec_params0(
        new_recovery_sql, to_string(id), tenant, key, since, until, rate,
        tally.complete ? tally.after : 0,
        tally.complete ? tally.upto : found[0]["last"].as<std::int64_t>(),
        tally.count.more ? std::nullopt : std::optional{tally.count.total});
    note(work, db.state().by, "recovery.created", operation_public_id(id),
         tenant, {});
    return find_operation(work, id).value();
  });
}

} // namespace postrider::store
