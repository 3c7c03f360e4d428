#pragma once

#include <cstddef>
#include <cstdint>

namespace postrider {

/// Notices when most of the rows that a reader meets belong to one owner. With
/// thousands of endpoints, a tenant never fills a share, so the cursor would
/// pass its backlog only as fast as that is delivered.
class flood_watch {
public:
  /// By how many rows an owner may outnumber all others.
  static constexpr std::size_t allowed_lead = 1'000;

  /// Counts a row, and returns whether its owner is over that lead.
  bool is_flooding(std::uint64_t owner) {
    if (lead_ == 0)
      leader_ = owner;
    if (owner != leader_) {
      --lead_;
      return false;
    }
    if (lead_ == allowed_lead)
      return true;
    ++lead_;
    return false;
  }

  /// The reader has caught up.
  void reset() { lead_ = 0; }

private:
  std::uint64_t leader_ = 0;
  std::size_t lead_ = 0;
};

} // namespace postrider
