#pragma once

#include "store/database.hpp"
#include "store/maintenance/kept_days.hpp"
#include "store/maintenance/table_sizes.hpp"
#include "store/maintenance/task_progress.hpp"

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace postrider::store {

/// A day of events, or of attempts with its packs.
struct stored_day {
  table_size size;
  bool reduced = false;
  /// These two mean something only once the day has expired.
  keep_reason reason = keep_reason::due;
  std::string detail;
};
using stored_days = std::map<day, stored_day>;

/// A session, prepared transaction or replication slot that keeps the server
/// from reusing space.
struct space_holder {
  bool slot = false;
  std::string description;
  std::int64_t wal_bytes = 0;
};

/// What is measured of the disk; disk_use.hpp draws the conclusions.
struct disk_facts {
  using moment = std::chrono::sys_time<std::chrono::milliseconds>;
  /// The number of complete days whose traffic is averaged.
  static constexpr std::chrono::days traffic_days{7};

  moment now;
  stored_days events;
  stored_days attempts;
  table_size keys;
  std::int64_t queue_bytes = 0;
  std::int64_t other_bytes = 0;
  /// `events` has all the traffic since then. It is the time of the first
  /// event, but at most `traffic_days` before today. Nothing without events.
  std::optional<moment> traffic_since;
  std::vector<space_holder> holders; ///< up to five of each kind, worst first
  std::vector<task_lag> tasks;
};

/// Changes nothing, and reads one event. Its cost grows with the number of
/// tables, not of rows. Throws `error`.
disk_facts read_disk_facts(session& link);
/// The same on a connection of its own.
disk_facts read_disk_facts(const database& where);

} // namespace postrider::store
