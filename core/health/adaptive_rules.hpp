#pragma once

#include "core/health/breaker_rules.hpp"

#include <memory>

namespace postrider {

/// Probes follow the length of the outage (`circuit`), and overload lowers the
/// rate or the concurrency instead of opening the circuit.
std::unique_ptr<breaker_rules> make_adaptive_rules(breaker_context context);

} // namespace postrider
