#include "store/catalog/catalog_impl.hpp"
#include "store/catalog/endpoints/health_history.hpp"

namespace postrider::store {

namespace {

constexpr const char* history_owner_sql = R"(
select id, tenant from postrider.endpoint
where public_id = $1::uuid and deleted_at is null)";

constexpr const char* health_changes_sql = R"(
select id, postrider.epoch_ms(at) as at, was, became, cause, origin, reason
from postrider.health_change
where endpoint = $1::int8 and ($2::int8 <= 0 or id < $2::int8)
order by id desc limit $3::int4)";

} // namespace

std::optional<health_history>
list_health_changes(catalog& db, const uuid& endpoint, const page& where) {
  const auto limit = bounded_limit(where);
  using result = std::optional<health_history>;
  return db.state().link.run([&](transaction& work) -> result {
    const auto owner = work.exec_params(history_owner_sql, to_string(endpoint));
    if (owner.empty())
      return std::nullopt;
    health_history out;
    out.tenant = text_of(owner[0]["tenant"]);
    for (const auto& row :
         work.exec_params(health_changes_sql, owner[0]["id"].as<std::int64_t>(),
                          where.before, limit + 1)) {
      if (std::ssize(out.rows) == limit)
        return out;
      out.rows.push_back({time_of(row["at"]), text_of(row["was"]),
                          text_of(row["became"]), text_of(row["cause"]),
                          text_of(row["origin"]), text_of(row["reason"])});
      out.next = row["id"].as<std::int64_t>();
    }
    out.next = 0;
    return out;
  });
}

} // namespace postrider::store
