#pragma once

#include <string>
#include <vector>

namespace postrider {

/// A tenant's rate is divided between the nodes in thousandths.
constexpr int whole_rate = 1'000;

/// What a node tells the others about one tenant's limits.
struct tenant_claim {
  struct part {
    int wanted = 0;
    int held = 0; ///< it may be using this much
  };

  std::string tenant;
  part slots; ///< attempts in flight
  part rate;
};
using tenant_claims = std::vector<tenant_claim>;

} // namespace postrider
