#pragma once

#include <chrono>
#include <cstdint>
#include <span>

namespace postrider::store {

class session;

/// Scans for problems are up to 13 s apart.
inline constexpr std::chrono::seconds latest_ends_span{20};
/// No statement that records outcomes commits this long after it began.
inline constexpr std::chrono::minutes ends_settle_after{2};
inline constexpr std::chrono::seconds settled_ends_period{30};

/// Brings `postrider.missed` up to date, after a scan for problems. `changed`
/// has the endpoints whose condition that scan has changed, and `retryable_for`
/// is `retention.dead_letters`. Throws `error`.
///
/// It first finds out whose count is stale, and then counts with `missed_query`
/// as `missed_rules::budget` allows. Tenants take turns. Delivery writes
/// nothing for this: new dead letters and drops are read from `attempt`, once
/// for the latest seconds, and again two minutes later from a stored position.
/// The second reading has no gaps, and begins with the oldest stored attempt.
void update_missed_counts(session& link, std::span<const std::int64_t> changed,
                          std::chrono::milliseconds retryable_for);

} // namespace postrider::store
