#pragma once

#include "store/maintenance/disk_forecast.hpp"

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace postrider::store {

struct disk_share {
  std::string_view kind; ///< of `disk_kind_names`; empty for the total
  std::int64_t bytes = 0;
  disk_forecast forecast;
};
inline constexpr std::array<std::string_view, 5> disk_kind_names{
    "events", "attempts", "keys", "queue", "other"};

/// The expired days of one kind that stay for the same reason.
struct expired_days {
  std::string_view kind;
  keep_reason reason = keep_reason::due;
  std::string detail; ///< of the oldest day
  std::string oldest; ///< such as `2026-11-29`
  int days = 0;
  int reduced_days = 0;
  std::int64_t bytes = 0;
};

/// What completes "they are kept for", and what ends that.
std::string cause_of(const expired_days& kept);
std::string_view remedy_of(keep_reason reason);

struct task_state {
  task_lag of;
  bool behind = false;
};

/// Where the disk goes, for `doctor`, the metrics and the API alike.
struct disk_use {
  disk_facts::moment measured_at;
  forecast_basis basis = forecast_basis::none;
  std::vector<disk_share> kinds;
  disk_share total;
  std::vector<expired_days> expired; ///< largest first
  /// As the alert PostriderExpiredDataLarge.
  bool much_expired = false;
  std::vector<space_holder> holders;
  std::vector<task_state> tasks;
};

disk_use assess_disk(const disk_facts& facts, const retention_rules& rules);

} // namespace postrider::store
