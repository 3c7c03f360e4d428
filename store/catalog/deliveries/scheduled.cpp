#include "store/catalog/deliveries/scheduled.hpp"

#include "store/catalog/catalog_impl.hpp"

#include <fmt/core.h>

namespace postrider::store {

namespace {

constexpr const char* released_row_sql = R"(
select delivery, partition, event from postrider.replayed
where scheduled_as = $1::int8 * 256 + $2::int8 and $2::int8 < 256)";

constexpr const char* scheduled_row_sql = R"(
select event from postrider.scheduled_delivery
where id = $1::int8 and partition = $2::int4)";

/// Ends the rows that `which` selects, with the reason $1.
std::string cancel_statement(std::string_view which) {
  return fmt::format(R"(
with ended as (
  delete from postrider.scheduled_delivery where {} returning *
), noted as (
  insert into postrider.attempt (
    delivery, endpoint, event, duration_ms, partition, number, sent, final,
    outcome, reason, started_at)
  select id, endpoint, event, 0, partition, 0, false, true, 'cancelled', $1,
         now()
  from ended
)
select count(*), coalesce(max(id), 0) from ended)",
                     which);
}

} // namespace

delivery_ref current_ref(transaction& work, const delivery_ref& id) {
  for (const auto& row :
       work.exec_params(released_row_sql, id.id, int{id.partition}))
    if (salt_of(id_of(row["event"])) == id.salt)
      return {row["delivery"].as<std::int64_t>(),
              static_cast<std::uint16_t>(row["partition"].as<int>()), id.salt};
  return id;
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

int cancel_scheduled(transaction& work, const std::string& event,
                     std::int64_t first, std::int64_t last, end_reason why) {
  return work
      .exec_params1(
          cancel_statement(
              "id between $2::int8 and $3::int8 and event = $4::uuid"),
          std::string{to_string(why)}, first, last, event)[0]
      .as<int>();
}

std::int64_t cancel_scheduled_of(transaction& work, std::int64_t endpoint,
                                 std::int64_t after, int limit) {
  // A locked row is being released, which cancels it too.
  constexpr const char* chunk_of_endpoint = R"(id = any(array(
    select id from postrider.scheduled_delivery
    where endpoint = $2::int8 and id + 0 > $3::int8
    order by id + 0 limit $4::int4 for update skip locked)))";
  return work
      .exec_params1(cancel_statement(chunk_of_endpoint),
                    std::string{to_string(end_reason::endpoint_deleted)},
                    endpoint, after, limit)[1]
      .as<std::int64_t>();
}

} // namespace postrider::store
