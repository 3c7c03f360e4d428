#pragma once

#include "core/ingest.hpp"
#include "core/limits/daily_intake.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace postrider::quota_use {

/// What was counted of one event when it came.
struct portion {
  std::string tenant;
  std::int64_t bytes = 0;
  bool monthly = false; ///< it counts towards `monthly_events`
};

/// A call's events, of which some may be refused.
struct counted {
  /// One for each event; those that are refused are done with.
  std::vector<ingest_result> results;
  std::vector<new_event> taken;  ///< the others, in order
  std::vector<portion> portions; ///< one for each of them; 0 bytes: no limit
};

counted count_all(daily_intake& days, daily_intake& months,
                  std::vector<new_event> events);

/// Only what is stored counts: no repeat, and nothing that was refused.
void give_back(daily_intake& days, daily_intake& months,
               const std::vector<portion>& portions, const ingest_answer& said);

/// Puts the engine's results where the events stood.
void merge(std::vector<ingest_result>& all, std::vector<ingest_result> stored);

} // namespace postrider::quota_use
