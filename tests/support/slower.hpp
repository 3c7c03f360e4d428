#pragma once

namespace postrider::testing {

/// How many times as long, and as much memory, this build may take compared
/// with the one that is shipped: it is unoptimized or has sanitizers.
#ifdef POSTRIDER_SLOW_BUILD
inline constexpr int slower = 10;
#else
inline constexpr int slower = 1;
#endif

} // namespace postrider::testing
