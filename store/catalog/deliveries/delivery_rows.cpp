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

} // namespace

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
  const auto read = [&](std::int64_t from, const attempt_days& days) {
    for (const auto& row : query_from(from).run(work, days))
      if (std::ssize(out) < count)
        out.push_back(read_delivery_row(row));
  };
  if (!query_from(lowest).reads_attempts()) {
    read(lowest, {});
  } else if (filter.event) {
    read(lowest, attempt_days::of_events(work, {&*filter.event, 1}));
  } else {
    day_windows windows;
    do {
      const auto window = windows.next(
          work, lowest,
          before > 0 ? before : std::numeric_limits<std::int64_t>::max());
      read(window.from, window.days);
      before = window.from;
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
