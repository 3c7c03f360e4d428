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
/// that no join can begin with the events. If the statement is narrowed to some
/// days of events, one from another day is still found, but more slowly.
inline std::string event_fits_type(std::string_view id,
                                   std::string_view pattern) {
  return fmt::format(
      "/*plain*/ (select {0} from ("
      "select type from postrider.event where id = {1} /*event days: id */ "
      "union all select type from postrider.event_facts({1}) "
      "where not (true /*event days: {1} */)) v) /*end*/ /*citus: {2} */",
      fits_type("v.type", pattern), id,
      fits_type(fmt::format("postrider.type_of_event({})", id), pattern));
}

} // namespace postrider::store
