#pragma once

#include "cli/dev/delivery_ledger.hpp"

#include <chrono>
#include <cstdint>
#include <string>

namespace postrider::app {

/// What the summary shows beside the ledger.
struct screen_facts {
  ledger_totals totals;
  std::chrono::seconds running{0};
  std::uint64_t foreign = 0; ///< deliveries of events that others sent
  std::uint64_t resent = 0;
  std::string trouble;
};

/// The live summary: one block, drawn again in place, on a terminal; a line
/// every five seconds otherwise. The dashboard link stands above the block, or
/// is repeated every minute.
class demo_screen {
public:
  explicit demo_screen(std::string dashboard_link);
  void show(const screen_facts& now);

private:
  std::string dashboard_link_;
  bool terminal_;
  std::uint64_t updates_ = 0;
  ledger_totals before_;
  std::chrono::steady_clock::time_point last_;
};

struct demo_result {
  ledger_totals totals; ///< of the generated events
  /// Deliveries left in the database, including those of the user's events.
  std::int64_t pending = 0;
  bool all_accepted = true;
  bool clean_shutdown = true;

  bool all_delivered() const {
    return all_accepted && pending == 0 && totals.pending() == 0;
  }
  bool passed() const {
    return all_delivered() && clean_shutdown && totals.clean();
  }
};

/// What stays on the screen at the end.
std::string final_report(const demo_result& end);

} // namespace postrider::app
