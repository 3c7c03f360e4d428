#include "core/health/health_mode.hpp"

#include "core/health/adaptive_rules.hpp"
#include "core/health/fixed_rules.hpp"

namespace postrider {

const health_mode& mode_of(const health_policy& policy) {
  static constexpr health_mode adaptive{.make_rules = make_adaptive_rules,
                                        .retries_rejections = true,
                                        .keeps_retry_schedule = true};
  static constexpr health_mode fixed{.make_rules = make_fixed_rules};
  return policy.adaptive ? adaptive : fixed;
}

} // namespace postrider
