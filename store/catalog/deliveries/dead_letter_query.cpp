#include "store/catalog/deliveries/dead_letter_query.hpp"

#include "store/catalog/endpoints/type_pattern.hpp"
#include "store/queue/attempt_days.hpp"
#include "store/queue/time_windows.hpp"

#include <fmt/core.h>

namespace postrider::store {

delivery_state state_of(const dead_letter_filter& filter) {
  const auto reason = parse_end_reason(filter.reason.value_or(""));
  using enum end_reason;
  return reason == endpoint_disabled || reason == endpoint_deleted
                 || reason == shed || reason == evicted || reason == withdrawn
                 || reason == payload_erased || reason == drained
             ? delivery_state::cancelled
             : delivery_state::failed;
}

// `offset 0` keeps the lookup by key. A join could read all replays instead.
std::string not_replayed(std::string_view attempt) {
  return fmt::format(
      " and not exists (select from postrider.replayed r "
      "where r.event = {0}.event and r.endpoint = {0}.endpoint "
      "and r.delivery > {0}.delivery /*plain*/ offset 0 /*end*/)",
      attempt);
}

// The bounds on the time spare a lookup in the table of every other day.
std::string last_end(std::string_view attempt, std::string_view since) {
  return fmt::format(" and not exists (select from postrider.attempt l "
                     "where l.delivery = {0}.delivery and l.final "
                     "and l.number > {0}.number {1}{2} "
                     "/*citus: and l.partition = {0}.partition "
                     "and l.at > {0}.at - interval '2 h' */ /*plain*/ and "
                     "postrider.may_follow({0}.delivery, {0}.at, l.at) /*end*/ "
                     "/*days: l.at */)",
                     attempt, since.empty() ? "" : "and l.at >= ", since);
}

dead_letter_query::dead_letter_query(const dead_letter_filter& filter)
    : wanted_{.tenant = filter.tenant,
              .endpoint = filter.endpoint,
              .outcome = std::string{to_string(state_of(filter))},
              .final = true,
              .status = filter.status,
              .error = filter.error,
              .reason = filter.reason,
              .since = filter.since,
              .until = filter.until},
      // The second outcome names the index that holds few rows.
      ended_{fmt::format("a.final and a.outcome = '{}' "
                         "and a.outcome <> 'succeeded' /*days: a.at */",
                         to_string(state_of(filter)))} {
  const auto add = [this](const char* condition, std::string value) {
    ended_ += fmt::format(fmt::runtime(condition), bind(std::move(value)));
  };
  const auto text = [](time_ms when) {
    return std::to_string(when.time_since_epoch().count());
  };
  if (filter.tenant)
    add(" and a.endpoint in (select id from postrider.endpoint "
        "where tenant = {})",
        *filter.tenant);
  if (filter.endpoint)
    add(" and a.endpoint = (select id from postrider.endpoint "
        "where public_id = {}::uuid)",
        to_string(*filter.endpoint));
  if (filter.error)
    add(" and postrider.failure(a.status, a.error, a.reason) = {}",
        *filter.error);
  if (filter.reason)
    add(" and a.reason = {}", *filter.reason);
  if (filter.status) {
    add(" and a.status >= {}::int4", std::to_string(filter.status->first));
    add(" and a.status <= {}::int4", std::to_string(filter.status->last));
  }
  if (filter.since)
    add(" and a.at >= timestamptz 'epoch' + {}::int8 * interval '1 ms'",
        text(*filter.since));
  if (filter.until)
    add(" and a.at < timestamptz 'epoch' + {}::int8 * interval '1 ms'",
        text(*filter.until));
  ended_values_ = values_;
  condition_ = ended_
               + " and not exists (select from postrider.delivery o "
                 "where o.partition = a.partition and o.id = a.delivery "
                 "/*plain*/ offset 0 /*end*/)"
               + last_end("a") + not_replayed("a");
  // Last: it looks the event up.
  if (filter.type)
    condition_ += " and " + event_fits_type("a.event", bind(*filter.type));
}

std::optional<time_ms>
dead_letter_query::start_of_latest(transaction& work, dead_letter_filter filter,
                                   int most) {
  filter.type.reset();
  const dead_letter_query those{filter};
  const auto failures = "from postrider.attempt a where " + those.ended_;
  time_windows windows{[&] { return days_with(work, those.wanted_); },
                       filter.since, filter.until};
  // For a tenant with few, the ordered scan would read everyone's failures.
  for (;;) {
    const auto found =
        those
            .run(work, windows.days().narrow(fmt::format(
                           "select count(*) from (select 1 {} limit {}) f",
                           failures, most + 1)))[0][0]
            .as<int>();
    if (found > most)
      break;
    most -= found;
    if (!windows.advance())
      return std::nullopt;
  }
  work.exec0("set local enable_sort = off");
  const auto rows = those.run(work, windows.days().narrow(fmt::format(
                                        "select postrider.epoch_ms(a.at) {} "
                                        "order by a.at desc offset {} limit 1",
                                        failures, most)));
  return rows.empty() ? std::nullopt : std::optional{time_of(rows[0][0])};
}

pqxx::result dead_letter_query::run_on_all(transaction& work,
                                           const std::string& sql) const {
  const auto reach = attempt_days::of_rows(
      work,
      days_with(work, wanted_)
          .narrow("select a.delivery, a.event from postrider.attempt a where "
                  + ended_),
      ended_values_);
  return run(work, reach.narrow(sql));
}

std::string dead_letter_query::bind(std::string value) {
  values_.push_back(std::move(value));
  return fmt::format("${}", values_.size());
}

pqxx::result dead_letter_query::run(transaction& work,
                                    const std::string& sql) const {
  return work.exec_params(sql, pqxx::prepare::make_dynamic_params(values_));
}

} // namespace postrider::store
