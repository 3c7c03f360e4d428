#pragma once

#include "core/uuid.hpp"
#include "store/catalog/catalog.hpp"

#include <chrono>
#include <cstdint>
#include <deque>
#include <span>
#include <string>
#include <unordered_map>
#include <vector>

namespace postrider::store {

/// A published row that is not marked yet, and what was last written to it.
struct followed_row {
  uuid event;
  std::string id;
  bool failed = false;
  int failures = 0;
  int reset_failures = 0; ///< how many of `failures` preceded its last reset
};

std::vector<uuid> events_of(std::span<const followed_row> rows);

/// One source's followed rows, in Postrider's database. Throws `error`.
///
/// Most rows are delivered at once, so a new one stays in memory for 3 s before
/// it is stored. If that is lost, the next owner reads the row again.
class row_ledger {
public:
  row_ledger(catalog& db, std::string source);
  row_ledger(const row_ledger&) = delete;
  row_ledger& operator=(const row_ledger&) = delete;
  /// Tries to store the new rows.
  ~row_ledger();

  /// Keeps the rows of new events in memory.
  void add(std::span<const followed_row> rows);
  /// Stores the new rows whose time is up, and any beyond 50,000.
  void store_due();
  /// Stores these rows as they were added, if they are only in memory.
  void store_now(std::span<const uuid> events);
  /// Adds or replaces stored rows.
  void save(std::span<const followed_row> rows);
  void remove(std::span<const uuid> events);
  std::vector<followed_row> find(std::span<const uuid> events);
  /// Stored rows, in the order of their events.
  std::vector<followed_row> after(const uuid& event, int count);

  /// A time, in milliseconds, up to which attempts are normally committed.
  std::int64_t attempts_visible_until();
  /// The rows with an attempt that was recorded after `from` and up to `to`.
  std::vector<followed_row> attempted(std::int64_t from, std::int64_t to);
  /// Lets the key of an event create another one.
  void release_key(const std::string& tenant, const std::string& key,
                   const uuid& event);

private:
  using clock = std::chrono::steady_clock;

  struct added_batch {
    clock::time_point due_at;
    std::vector<uuid> events;
  };

  catalog& db_;
  std::string source_;
  std::unordered_map<uuid, std::string> new_ids_; ///< of the rows in memory
  std::deque<added_batch> added_;
};

} // namespace postrider::store
