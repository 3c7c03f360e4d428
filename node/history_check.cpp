#include "node/history_check.hpp"

#include <algorithm>

namespace postrider::app {

void add_history_check(std::vector<api::health_check>& checks,
                       const actors::history_status& status) {
  // A refusal is out of date if the node works on another server.
  const bool works = std::ranges::all_of(checks, &api::health_check::ok);
  if (!status.refusal.empty() && !works)
    checks.push_back({"history", false, status.refusal});
  else if (status.current && !status.current->is_decided())
    checks.push_back({"history", false,
                      "the database was promoted or restored; waiting for the "
                      "other nodes to notice, for at most a lease"});
}

} // namespace postrider::app
