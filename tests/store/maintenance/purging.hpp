#pragma once

#include "store/maintenance/purge_cursor.hpp"
#include "store/pg/session.hpp"

#include <gtest/gtest.h>

#include <string>

namespace postrider::testing {

/// Runs one round of a table's purge, from its beginning unless `resume` is
/// set, and returns how many rows it deleted.
inline std::int64_t purge_all(const std::string& url, const char* table,
                              const retention_rules& rules = {},
                              bool resume = false) {
  using state = store::purge_cursor::state;
  store::session link{url, "test"};
  if (!resume)
    link.execute("update postrider.maintenance_task set rewound_at = 'epoch'");
  store::purge_cursor cursor{store::purge_of(table)};
  std::int64_t deleted = 0;
  for (int steps = 0; steps < 1'000; ++steps) {
    const auto did = cursor.step(link, rules, rules.every);
    deleted += did.deleted;
    if (did.then == state::done)
      return deleted;
  }
  ADD_FAILURE() << "the purge of " << table << " does not end";
  return deleted;
}

} // namespace postrider::testing
