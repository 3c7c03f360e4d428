#pragma once

#include "core/queue_position.hpp"
#include "store/sources/parking.hpp"

#include <cstdint>
#include <optional>
#include <string>

namespace postrider::store {

/// What Postrider's database keeps for a source that reads a stream, so that
/// any node can continue it and notices a gap. Calls throw `store::error`, and
/// writes also do once the source's lease is lost.
class source_journal {
public:
  virtual ~source_journal() = default;

  /// How far the slot may have advanced: nothing if the source has no slot, and
  /// 0 if its position is unknown.
  virtual std::optional<std::uint64_t> position() = 0;
  virtual void record_position(std::uint64_t position) = 0;
  /// Forgets the slot. The loss is reported until an operator acknowledges it.
  virtual void record_loss(const std::string& reason) = 0;
  /// Shows it as the source's last error.
  virtual void record_warning(const std::string& text) = 0;

  /// Empty if none was recorded.
  virtual queue_position checkpoint() = 0;
  virtual void record_checkpoint(const queue_position& reached) = 0;

  /// Keeps copies of rows, which can then be acknowledged.
  virtual parking& parked() = 0;
};

} // namespace postrider::store
