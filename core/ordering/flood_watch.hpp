#pragma once

#include "core/uuid.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>

namespace postrider {

/// Notices when most of the rows that a reader meets belong to one owner. With
/// thousands of endpoints, a tenant never fills a share, so the cursor would
/// pass its backlog only as fast as that is delivered.
class flood_watch {
public:
  /// By how many rows an owner may outnumber all others.
  static constexpr std::size_t allowed_lead = 1'000;

  /// Counts a row, and returns whether its owner is over that lead. While the
  /// endpoint is not loaded, the tenant is that of the event's other rows, or
  /// else the event stands for it.
  bool is_flooding(const uuid& event, std::optional<std::uint64_t> tenant) {
    if (tenant)
      owner_ = *tenant;
    else if (event != event_)
      owner_ = std::hash<uuid>{}(event);
    event_ = event;
    if (lead_ == 0)
      leader_ = owner_;
    if (owner_ != leader_) {
      --lead_;
      return false;
    }
    if (lead_ == allowed_lead)
      return true;
    ++lead_;
    return false;
  }

  bool is_flooded() const noexcept { return lead_ > allowed_lead / 2; }

  /// The reader has caught up.
  void reset() { lead_ = 0; }

private:
  uuid event_;              ///< of the last row
  std::uint64_t owner_ = 0; ///< of the last row
  std::uint64_t leader_ = 0;
  std::size_t lead_ = 0;
};

} // namespace postrider
