#pragma once

#include "store/maintenance/retention.hpp"

#include <array>
#include <cstdint>
#include <string_view>

namespace postrider::store {

/// Why an expired day is still stored.
enum class keep_reason : std::uint8_t {
  pending,
  scheduled,
  dead_letters,
  cancelled,
  blocked,
  // The table `kept_day` does not have these two.
  ddl_held,
  due, ///< retention has not tried yet
};
inline constexpr std::array<std::string_view, 7> keep_reason_names{
    "pending", "scheduled", "dead_letters", "cancelled",
    "blocked", "ddl_held",  "due"};

inline std::string_view to_string(keep_reason reason) {
  return keep_reason_names.at(static_cast<std::size_t>(reason));
}

/// Records in the table `kept_day` what `from` has just answered for a day of
/// events or attempts. Throws `error`, but not for a full disk.
void note_day(retention& from, bool events, day which, retention::answer how);

} // namespace postrider::store
