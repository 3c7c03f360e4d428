#include "store/catalog/deliveries/scheduled.hpp"

#include "store/catalog/catalog_impl.hpp"

#include <fmt/core.h>

namespace postrider::store {

namespace {

constexpr const char* released_row_sql = R"(
select delivery, partition, event from postrider.replayed
where scheduled_as = postrider.scheduled_as($1::int8, $2::int8) and $2::int8 < 256)";

constexpr const char* scheduled_row_sql = R"(
select event from postrider.scheduled_delivery
where id = $1::int8 and partition = $2::int4)";

// One shard is named, so the function runs on that shard's worker.
constexpr const char* await_row_sql = R"(
select case when d.n = 0 then postrider.await_commits() end
from (select count(*) as n from postrider.delivery
      where id = $1::int8 and partition = $2::int2) as d)";

delivery_ref released_ref(transaction& work, const delivery_ref& id) {
  for (const auto& row :
       work.exec_params(released_row_sql, id.id, int{id.partition}))
    if (salt_of(id_of(row["event"])) == id.salt)
      return {row["delivery"].as<std::int64_t>(),
              static_cast<std::uint16_t>(row["partition"].as<int>()), id.salt};
  return id;
}

} // namespace

delivery_ref current_ref(transaction& work, const delivery_ref& id) {
  const auto key = released_ref(work, id);
  // A row leaves the coordinator's schedule before its worker has committed.
  if (work.distributed())
    work.exec_params(await_row_sql, key.id, int{key.partition});
  return key;
}

std::string scheduled_as_of(std::string_view alias, std::string_view id) {
  return fmt::format("(select r.scheduled_as from postrider.replayed r "
                     "where r.event = {0}.event and r.endpoint = {0}.endpoint "
                     "and r.delivery = {0}.{1})",
                     alias, id);
}

bool is_scheduled(transaction& work, const delivery_ref& id) {
  const auto rows =
      work.exec_params(scheduled_row_sql, id.id, int{id.partition});
  return !rows.empty() && salt_of(id_of(rows[0][0])) == id.salt;
}

} // namespace postrider::store
