#pragma once

#include <cstdint>
#include <optional>
#include <string>

namespace postrider::store {

/// What Postrider's database records about a source's replication slot, so that
/// any node notices its loss. Calls throw `store::error`, and writes also do
/// once the source's lease is lost.
class slot_journal {
public:
  virtual ~slot_journal() = default;

  /// How far the slot may have advanced: nothing if the source has no slot, and
  /// 0 if its position is unknown.
  virtual std::optional<std::uint64_t> position() = 0;
  virtual void record_position(std::uint64_t position) = 0;
  /// Forgets the slot. The loss is reported until an operator acknowledges it.
  virtual void record_loss(const std::string& reason) = 0;
};

} // namespace postrider::store
