#pragma once

#include <array>
#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace postrider {

enum class source_state : std::uint8_t {
  starting,
  running,
  throttled, ///< by a rate limit, a quota, the ingest queue or a standby
  blocked,   ///< by a failed row of a strict source, or by too many failed rows
  failing,   ///< its database or ours returns errors
  unowned,
};
inline constexpr std::array<std::string_view, 6> source_state_names{
    "starting", "running", "throttled", "blocked", "failing", "unowned"};

/// The rows that a source has set aside until their tenants may publish again.
struct parked_status {
  std::int64_t rows = 0;
  std::int64_t percent = 0; ///< of `source_settings::max_parked`
  /// The longest time for which a tenant has had such rows.
  std::chrono::milliseconds age{0};
  std::string reason; ///< who waits and why; empty if no tenant does
};

/// What the owner of a source reports about it.
struct source_status {
  source_state state = source_state::unowned;
  std::string error;      ///< why it is not running; holds no secret
  bool caught_up = false; ///< its last batch left no rows waiting
  std::chrono::milliseconds lag{0};
  std::optional<std::int64_t> retained_wal_bytes;
  bool slot_lost = false;              ///< and not acknowledged
  std::optional<parked_status> parked; ///< unknown until it has connected
};

} // namespace postrider
