#include "store/queue/packs.hpp"

#include <fmt/core.h>

namespace postrider::store::packs {

namespace {

/// `offset 0` keeps the planner from walking an index by time or endpoint in
/// search of these few rows.
std::string from_both(const std::string& condition, const std::string& pack) {
  return fmt::format("(select {0} from postrider.attempt "
                     "where {1} /*days: at */ union all "
                     "select {0} from postrider.packed_attempt "
                     "where {1} and {2} /*days: at */ offset 0)",
                     attempt_columns, condition, pack);
}

} // namespace

std::string block_of(std::string_view delivery) {
  return fmt::format("(({}) >> {})", delivery, block_bits);
}

std::string attempts_of(std::string_view delivery) {
  return from_both(fmt::format("delivery = {}", delivery),
                   fmt::format("block = {} and {} = any(deliveries)",
                               block_of(delivery), delivery));
}

std::string attempts_among(std::string_view deliveries) {
  return from_both(
      fmt::format("delivery = any({})", deliveries),
      fmt::format("block = any(array(select {0} from unnest({1}) as w(id))) "
                  "and deliveries && {1}",
                  block_of("w.id"), deliveries));
}

std::string attempts_of_event(std::string_view event, std::string_view first,
                              std::string_view last) {
  return from_both(fmt::format("delivery between {} and {} and event = {}",
                               first, last, event),
                   fmt::format("block between {} and {} and {} = any(events)",
                               block_of(first), block_of(last), event));
}

std::string leading(std::string_view columns, std::string_view alias,
                    std::string_view condition, std::string_view order,
                    std::string_view rows) {
  // Citus drops `with ties` on the workers, so there the order must be total.
  return fmt::format("(select {0} from postrider.packed_attempt {1} where {2} "
                     "/*days: {1}.at */ "
                     "order by {1}.{3} /*citus: , {1}.delivery {4} */ "
                     "fetch first ({5}) rows with ties)",
                     columns, alias, condition, order,
                     order.ends_with("desc") ? "desc" : "", rows);
}

} // namespace postrider::store::packs
