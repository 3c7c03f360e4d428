#pragma once

#include "store/database.hpp"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

// The table `maintenance_task`, which all nodes share. Everything here throws
// `error`.
namespace postrider::store {

class session;
class transaction;

/// The tasks that need DDL. Each purge is a task too, named after its table.
inline constexpr const char* make_days_task = "make_days";
inline constexpr const char* drop_days_task = "drop_days";
inline constexpr const char* compact_days_task = "compact_days";
/// These need none.
inline constexpr const char* index_days_task = "index_days";
inline constexpr const char* expire_payloads_task = "expire_payloads";

/// Times are Unix milliseconds on the database's clock.
struct task_progress {
  std::int64_t now = 0;
  std::int64_t step = 0; ///< 0 if the task has never run
  std::int64_t due_at = 0;
  std::int64_t position = 0;
  std::int64_t rewound_at = 0;

  /// Starts over, to find rows that were left behind the position, once a
  /// millisecond has passed for each dead row that this will read.
  void rewind_if_due(std::int64_t dead_rows);
};

/// Locks the task until the transaction ends; nothing if another node has it.
/// From here on the transaction prefers index scans, and waits 100 ms for a
/// lock.
std::optional<task_progress> claim_task(transaction& work, const char* task);
void save_task(transaction& work, const char* task,
               const task_progress& claimed);

/// How long a task that has more to do waits after a step that took so long.
inline std::chrono::steady_clock::duration
rest_after(std::chrono::steady_clock::duration step) {
  return step / 4;
}

/// Records that a task has nothing to do until `next_in` from now.
void finish_task(session& link, const char* task,
                 std::chrono::milliseconds next_in);
/// The same on a connection of its own.
void finish_task(const database& where, const char* task,
                 std::chrono::milliseconds next_in);

struct task_lag {
  std::string task;
  /// How long it has been due without any node finishing it.
  std::chrono::milliseconds lag;
};
/// Of every task.
std::vector<task_lag> read_task_lags(session& link);
/// The same on a connection of its own.
std::vector<task_lag> read_task_lags(const database& where);

} // namespace postrider::store
