#include "store/catalog/deliveries/dead_letter_query.hpp"
#include "store/catalog/deliveries/delivery_query.hpp"
#include "store/catalog/endpoints/type_pattern.hpp"

#include <fmt/core.h>

namespace postrider::store {

bool was_tried(const delivery_filter& filter) {
  return filter.state == delivery_state::retrying || filter.status
         || filter.error || filter.attempts.value_or(0) > 0;
}

std::string delivery_query::dead(const dead_letter_filter& filter) {
  std::string out;
  if (filter.error)
    out += " and postrider.failure(d.status, d.error, d.reason) = "
           + bind(*filter.error);
  if (filter.reason)
    out += " and d.reason = " + bind(*filter.reason);
  if (filter.since)
    out += " and d.at >= " + bind_time(*filter.since);
  if (filter.until)
    out += " and d.at < " + bind_time(*filter.until);
  return out;
}

// A question of its own for each row that is met: a join could begin at the
// other end and read everything there.
std::string delivery_query::of_event(const delivery_filter& filter) {
  std::string out;
  if (filter.since)
    out += fmt::format(" and d.event >= postrider.uuid_at({})",
                       bind_time(*filter.since));
  if (filter.until)
    out += fmt::format(" and d.event < postrider.uuid_at({})",
                       bind_time(*filter.until));
  if (filter.large_tenant)
    out +=
        fmt::format(" and /*plain*/ (select t.tenant from postrider.endpoint "
                    "t where t.id = d.endpoint) = {0} /*end*/ "
                    "/*citus: d.endpoint in (select id from "
                    "postrider.endpoint where tenant = {0}) */",
                    bind(filter.tenant.value()));
  if (filter.type)
    out += " and " + event_fits_type("d.event", bind(*filter.type));
  if (filter.channel)
    out += fmt::format(" and postrider.event_has_channel(d.event, {})",
                       bind(*filter.channel));
  return out;
}

std::string delivery_query::of_open(const delivery_filter& filter) {
  constexpr const char* last =
      " and (select {} from postrider.attempt a where a.delivery = d.id "
      "/*citus: and a.partition = d.partition */ /*days: a.at */ "
      "order by a.number desc limit 1) ";
  std::string out;
  // What is open was not given up for any reason. Citus cannot plan a join with
  // a branch that is known to be empty.
  if (filter.dead.reason)
    out += " and /*plain*/ false /*end*/ /*citus: d.id < 0 */";
  if (was_tried(filter))
    out += " and d.attempts > 0";
  if (filter.attempts)
    out += fmt::format(" and d.attempts >= {0}::int4 and {1} >= {0}::int4",
                       bind(std::to_string(*filter.attempts)),
                       requests_made("d.partition", "d.id", "d.attempts"));
  if (filter.status)
    out += fmt::format(fmt::runtime(last), "a.status")
           + fmt::format("between {}::int4 and {}::int4",
                         bind(std::to_string(filter.status->first)),
                         bind(std::to_string(filter.status->last)));
  if (filter.error)
    out += fmt::format(fmt::runtime(last),
                       "postrider.failure(a.status, a.error, a.reason)")
           + "= " + bind(*filter.error);
  return out;
}

std::string delivery_query::of_ended(const delivery_filter& filter) {
  std::string out = filter.replayed ? "" : not_replayed("d");
  if (filter.attempts)
    out += fmt::format(
        " and d.number + d.sent::int >= {0}::int4 and {1} >= {0}::int4",
        bind(std::to_string(*filter.attempts)),
        requests_made("d.partition", "d.delivery", "d.number + d.sent::int"));
  if (filter.status)
    out += fmt::format(" and d.status between {}::int4 and {}::int4",
                       bind(std::to_string(filter.status->first)),
                       bind(std::to_string(filter.status->last)));
  if (filter.error)
    out += " and postrider.failure(d.status, d.error, d.reason) = "
           + bind(*filter.error);
  // What did not succeed is rare and has an index of its own.
  if (filter.state == delivery_state::failed
      || filter.state == delivery_state::cancelled || filter.error
      || filter.status_is_failure)
    out += " and d.outcome <> 'succeeded'";
  return out;
}

} // namespace postrider::store
