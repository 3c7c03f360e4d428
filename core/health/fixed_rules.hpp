#pragma once

#include "core/health/breaker_rules.hpp"

#include <memory>

namespace postrider {

/// One probe after each cooldown, by the functions of health.hpp.
std::unique_ptr<breaker_rules> make_fixed_rules(breaker_context context);

} // namespace postrider
