#pragma once

#include "core/uuid.hpp"
#include "store/pg/transaction.hpp"
#include "store/queue/day_set.hpp"

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

/// The days of `attempt` and `success` that have the attempts of known
/// deliveries; see store/schema/history/day_index.sql. On Citus that is every
/// day.
namespace postrider::store::attempt_days {

/// Those that can have attempts of these deliveries, now or later.
day_set of_deliveries(transaction& work, std::span<const std::int64_t> ids);
day_set of_delivery(transaction& work, std::int64_t id);
day_set of_range(transaction& work, std::int64_t first, std::int64_t last);
/// The same for all deliveries of these events, including replays.
day_set of_events(transaction& work, std::span<const uuid> events);

/// What a statement has to read in order to examine some deliveries.
struct reach {
  day_set attempts;
  day_set events; ///< always includes yesterday and today
  std::int64_t rows = 0;

  std::string narrow(std::string_view sql) const {
    return events.narrow_events(attempts.narrow(sql));
  }
};

/// For the rows of `query`, which has the columns `delivery` and `event`. On
/// Citus it is not run.
reach of_rows(transaction& work, std::string_view query,
              const std::vector<std::string>& values = {});

/// The value of `days`, which is SQL for a `datemultirange`.
day_set select(transaction& work, std::string_view days,
               const std::vector<std::string>& values = {});

} // namespace postrider::store::attempt_days
