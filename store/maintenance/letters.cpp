#include "store/maintenance/letters.hpp"

#include "store/catalog/deliveries/dead_letter_query.hpp"

#include <fmt/core.h>

namespace postrider::store {

std::string letters_among(const std::string& table,
                          const std::string& condition,
                          const std::string& since) {
  return fmt::format(
      "select a.event, a.delivery, a.outcome = 'cancelled', a.reason, "
      "a.endpoint from (select * from {} d where {} and {} and d.at >= {} "
      "/*days: d.at */ /*plain*/ offset 0 /*end*/) a where true {} {}",
      table, undelivered_end, condition, since, not_replayed("a"),
      last_end("a", since));
}

} // namespace postrider::store
