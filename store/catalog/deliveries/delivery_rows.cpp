#include "store/catalog/deliveries/delivery_rows.hpp"

#include "store/catalog/deliveries/delivery_query.hpp"

#include <algorithm>
#include <limits>
#include <map>
#include <utility>

namespace postrider::store {

namespace {

constexpr const char* earlier_attempts_sql = R"(
select delivery, partition, number, status, error,
       not sent and final and outcome <> 'succeeded' as unsent
from postrider.attempt where delivery = any($1::int8[]) /*days: at */
order by number, at)";

/// Without some of a delivery's attempts, a query can take it for a match that
/// it is not, but misses none. So it is repeated until it has read all days of
/// the deliveries that it returns.
pqxx::result run_and_confirm(transaction& work, const delivery_query& query,
                             day_set days) {
  for (;;) {
    auto rows = query.run(work, days);
    std::vector<std::int64_t> ids;
    for (const auto& row : rows)
      ids.push_back(row["id"].as<std::int64_t>());
    const auto needed =
        ids.empty() ? days : days | attempt_days::of_deliveries(work, ids);
    if (needed == days)
      return rows;
    days = needed;
  }
}

} // namespace

wanted_attempts last_attempts_of(const delivery_filter& filter) {
  wanted_attempts out{.tenant = filter.tenant,
                      .endpoint = filter.endpoint,
                      .status = filter.status,
                      .error = filter.error,
                      .reason = filter.dead.reason};
  using enum delivery_state;
  if (filter.state == succeeded || filter.state == failed
      || filter.state == cancelled) {
    out.outcome = to_string(*filter.state);
    out.final = true;
    out.letters = !filter.replayed && filter.state != succeeded;
    out.error = filter.error ? filter.error : filter.dead.error;
    out.since = filter.dead.since;
    out.until = filter.dead.until;
  }
  return out;
}

std::vector<delivery_row> newest_deliveries(transaction& work,
                                            const delivery_filter& filter,
                                            std::int64_t lowest,
                                            std::int64_t before, int count) {
  std::vector<delivery_row> out;
  // A query returns one row more than its limit.
  const auto query_from = [&](std::int64_t from) {
    const auto missing = count - static_cast<int>(out.size());
    return delivery_query{filter, {before, std::max(missing - 1, 1)}, from};
  };
  const auto add = [&](const pqxx::result& rows) {
    for (const auto& row : rows)
      if (std::ssize(out) < count)
        out.push_back(read_delivery_row(row));
  };
  if (const auto all = query_from(lowest); !all.reads_attempts()) {
    add(all.run(work, {}));
  } else if (filter.event) {
    add(all.run(work, attempt_days::of_events(work, {&*filter.event, 1})));
  } else {
    const auto wanted = last_attempts_of(filter);
    id_windows windows{work, wanted};
    do {
      const auto [days, from] = windows.next(
          lowest,
          before > 0 ? before : std::numeric_limits<std::int64_t>::max());
      const auto query = query_from(from);
      add(wanted.is_selective() ? run_and_confirm(work, query, days)
                                : query.run(work, days));
      before = from;
    } while (before > lowest && std::ssize(out) < count);
  }
  return out;
}

void describe_attempts(transaction& work, std::span<delivery_row> rows) {
  struct attempted {
    delivery_row* row;
    int numbered;
  };
  std::map<std::pair<std::int64_t, int>, attempted> wanted;
  std::vector<std::int64_t> ids;
  for (auto& row : rows)
    if (row.attempts > (row.state == delivery_state::succeeded ? 1 : 0)) {
      wanted[{row.id.id, row.id.partition}] = {&row, row.attempts};
      ids.push_back(row.id.id);
    } else {
      row.attempts = std::max(row.attempts, 0);
    }
  if (ids.empty())
    return;
  walk_only(work);
  const auto days = attempt_days::of_deliveries(work, ids);
  for (const auto& one :
       work.exec_params(days.narrow(earlier_attempts_sql), number_array(ids))) {
    const auto found = wanted.find(
        {one["delivery"].as<std::int64_t>(), one["partition"].as<int>()});
    // A later attempt was recorded after the delivery was read.
    if (found == wanted.end()
        || one["number"].as<int>() >= found->second.numbered)
      continue;
    auto& row = *found->second.row;
    row.attempts -= one["unsent"].as<bool>() ? 1 : 0;
    if (!row.ended_at) {
      row.last_status = optional_int_of(one["status"]);
      row.last_error = text_of(one["error"]);
    }
  }
}

} // namespace postrider::store
