#pragma once

#include "core/tracing/trace_context.hpp"

#include <cstdint>

namespace postrider::tracing {

/// OpenTelemetry's six basic samplers: `always_on` is ratio 1 and `always_off`
/// ratio 0. The decision depends only on the context, so all nodes agree.
struct sampler {
  double ratio = 1;         ///< from 0 to 1
  bool parent_based = true; ///< follows the sampled flag of a parent span

  /// Whether to record a child of `parent`.
  bool samples(const trace_context& parent) const {
    if (parent_based && parent.span != 0)
      return (parent.flags & trace_context::sampled_flag) != 0;
    // W3C Trace Context expects randomness only in the last seven bytes.
    constexpr std::uint64_t range = std::uint64_t{1} << 56;
    const auto kept =
        static_cast<std::uint64_t>(ratio * static_cast<double>(range));
    return parent.trace.low % range >= range - kept;
  }
};

} // namespace postrider::tracing
