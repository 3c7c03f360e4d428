#pragma once

#include "core/uuid.hpp"
#include "store/catalog/catalog.hpp"

#include <cstdint>
#include <span>
#include <string>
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
class row_ledger {
public:
  row_ledger(catalog& db, std::string source);

  /// Adds or replaces rows.
  void save(std::span<const followed_row> rows);
  void remove(std::span<const uuid> events);
  std::vector<followed_row> find(std::span<const uuid> events);
  /// In the order of their events.
  std::vector<followed_row> after(const uuid& event, int count);

  /// A time, in milliseconds, up to which attempts are normally committed.
  std::int64_t attempts_visible_until();
  /// The rows with an attempt that was recorded after `from` and up to `to`.
  std::vector<followed_row> attempted(std::int64_t from, std::int64_t to);
  /// Lets the key of an event create another one.
  void release_key(const std::string& tenant, const std::string& key,
                   const uuid& event);

private:
  catalog& db_;
  std::string source_;
};

} // namespace postrider::store
