#include "store/catalog/deliveries/withdrawal.hpp"

#include "store/error.hpp"

#include <map>

namespace postrider::store {

namespace {

constexpr const char* left_sql = R"(
select id, endpoint from postrider.delivery
where partition = any($1::int2[]) and id = any($2::int8[]))";

// Those that have ended are taken out once there are many.
constexpr const char* tell_sql = R"(
with listed as materialized (
  select postrider.withdrawn_id(unnest(withdrawn)) as id from postrider.endpoint
  where id = $1::int8 and cardinality(withdrawn) >= 500
), ended as materialized (
  select id from listed
  except
  select id from postrider.delivery
  where endpoint = $1::int8 and id + 0 = any(array(table listed))
)
update postrider.endpoint
set withdrawn = $2::int8[] || array(select w from unnest(withdrawn) as w
                                    where postrider.withdrawn_id(w) not in (table ended))
where id = $1::int8 returning cardinality(withdrawn))";
constexpr int most_told = 1'000;
// Enough for a bulk erasure to outlast an owner that has crashed.
constexpr int most_erased = 100'000;

} // namespace

withdrawn withdraw(transaction& work, std::span<const ending> rows) {
  withdrawn out;
  out.ended = static_cast<int>(end_deliveries(work, rows));
  if (out.ended == std::ssize(rows))
    return out;
  std::vector<std::int64_t> partitions;
  std::vector<std::int64_t> deliveries;
  for (const auto& row : rows) {
    partitions.push_back(row.partition);
    deliveries.push_back(row.delivery);
  }
  const bool erased = rows.front().reason == end_reason::payload_erased;
  std::map<std::int64_t, std::vector<std::int64_t>> told; // by endpoint
  for (const auto& row : work.exec_params(left_sql, number_array(partitions),
                                          number_array(deliveries))) {
    const auto id = row["id"].as<std::int64_t>();
    told[row["endpoint"].as<std::int64_t>()].push_back(erased ? -id : id);
  }
  for (const auto& [endpoint, ids] : told) {
    const auto many =
        work.exec_params1(tell_sql, endpoint, number_array(ids))[0].as<int>();
    if (many > (erased ? most_erased : most_told))
      throw error{error::kind::conflict,
                  "too many cancellations are pending for this endpoint"};
    out.told += static_cast<int>(ids.size());
  }
  return out;
}

} // namespace postrider::store
