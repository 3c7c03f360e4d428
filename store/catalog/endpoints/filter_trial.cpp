#include "store/catalog/endpoints/filter_trial.hpp"

#include "store/catalog/catalog_impl.hpp"

namespace postrider::store {

namespace {

constexpr const char* try_filter_sql = R"(
select postrider.filter_matches(
         $1::jsonpath, $2::jsonb, postrider.filter_payload(payload),
         postrider.event_variables(type, original_type, kind, headers))
from postrider.event where id = $3::uuid and erased_at is null)";

} // namespace

filter_result try_filter(catalog& db, const filter::compiled& pattern,
                         const uuid& event) {
  if (pattern.predicate.empty())
    return filter_result::matches;
  const auto rows = db.state().link.run([&](transaction& work) {
    return work.exec_params(try_filter_sql, pattern.predicate, pattern.cost,
                            to_string(event));
  });
  if (rows.empty())
    return filter_result::no_event;
  if (rows[0][0].is_null())
    return filter_result::too_many_values;
  return rows[0][0].as<bool>() ? filter_result::matches
                               : filter_result::no_match;
}

} // namespace postrider::store
