#include "store/queue/endings.hpp"

#include "store/pg/session.hpp"

#include <string>

namespace postrider::store {

std::vector<ending> endings_of(const pqxx::result& rows, end_reason why) {
  std::vector<ending> out;
  for (const auto& row : rows)
    out.push_back({static_cast<std::uint16_t>(row[0].as<int>()),
                   row[1].as<std::int64_t>(), why});
  return out;
}

std::size_t end_deliveries(transaction& work, std::span<const ending> rows) {
  if (rows.empty())
    return 0;
  std::vector<std::int64_t> partitions;
  std::vector<std::int64_t> ids;
  std::vector<std::string> reasons;
  for (const auto& row : rows) {
    partitions.push_back(row.partition);
    ids.push_back(row.delivery);
    reasons.emplace_back(to_string(row.reason));
  }
  return work
      .exec_params1("select cardinality(postrider.end_deliveries("
                    "$1::int2[], $2::int8[], $3::text[]))",
                    number_array(partitions), number_array(ids),
                    text_array(reasons))[0]
      .as<std::size_t>();
}

} // namespace postrider::store
