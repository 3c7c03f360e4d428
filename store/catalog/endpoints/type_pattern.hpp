#pragma once

#include <fmt/core.h>

#include <string>
#include <string_view>

namespace postrider::store {

/// The condition that the type of an event, in SQL, fits a pattern: a whole
/// type, the beginning of one and `.*`, `*`, or a comma-separated list of whole
/// types.
inline std::string fits_type(std::string_view type, std::string_view pattern) {
  return fmt::format("({0} = any(string_to_array({1}, ',')) "
                     "or (right({1}, 1) = '*' "
                     "and starts_with({0}, rtrim({1}, '*'))))",
                     type, pattern);
}

/// The same of the event whose id stands in `id`: a question of its own, so
/// that no join can begin with the events.
inline std::string event_fits_type(std::string_view id,
                                   std::string_view pattern) {
  return fmt::format(
      "/*plain*/ (select {} from postrider.event v where v.id = {}) /*end*/ "
      "/*citus: {} */",
      fits_type("v.type", pattern), id,
      fits_type(fmt::format("postrider.type_of_event({})", id), pattern));
}

} // namespace postrider::store
