#include "store/catalog/deliveries/accepted_statuses.hpp"

#include <pqxx/result>

namespace postrider::store {

bool only_failures_have(transaction& work,
                        const std::optional<status_span>& statuses,
                        const std::optional<std::string>& tenant,
                        const std::optional<uuid>& endpoint) {
  if (!statuses || statuses->first < 300)
    return false;
  const auto none_where = [&](const std::string& scope, const auto&... values) {
    // With `limit`, the planner would expect an early match and read the table.
    return work
        .exec_params("with accepting as materialized ("
                     "select from postrider.endpoint where accepted_statuses "
                     "&& int4range($1::int4, $2::int4, '[]')"
                         + scope + ") select from accepting limit 1",
                     statuses->first, statuses->last, values...)
        .empty();
  };
  if (endpoint)
    return none_where(" and public_id = $3::uuid", to_string(*endpoint));
  return tenant ? none_where(" and tenant = $3", *tenant) : none_where("");
}

} // namespace postrider::store
