#pragma once

#include <cstdint>
#include <string>

namespace postrider::app {

/// What one call of a statement or route costs the database. System catalogs
/// and TOAST tables do not count.
struct call_cost {
  std::int64_t table_pages = 0;
  std::int64_t index_pages = 0;
  std::int64_t rows = 0; ///< read from tables and indexes
  std::int64_t locks = 0;
  std::int64_t descents = 0; ///< scans and inserted rows
  std::int64_t timeouts = 0;
};

/// A statement or route in an aged database, beside the fresh one.
struct statement_growth {
  std::string phase;
  std::string name;
  std::string sql; ///< empty for a route
  call_cost fresh;
  call_cost aged;
  /// The highest ratio of a figure to what its bound allows.
  double excess = 0;

  bool grows() const { return excess > 1; }
};

} // namespace postrider::app
