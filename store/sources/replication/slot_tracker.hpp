#pragma once

#include "store/sources/replication/replication_setup.hpp"
#include "store/sources/source_journal.hpp"

namespace postrider::store {

/// Detects that a slot has skipped changes. Each position is recorded before
/// the slot advances to it, so a slot that is ahead was moved by someone else.
class slot_tracker {
public:
  /// Does nothing without a journal.
  explicit slot_tracker(source_journal* journal = nullptr)
      : journal_{journal} {}

  /// Compares the slot that the server has with the record. Returns the loss
  /// that it has recorded, if any.
  std::optional<std::string> reconcile(const std::string& name,
                                       const std::optional<slot_state>& slot);
  void allow(pgoutput::lsn position);

private:
  source_journal* journal_;
};

} // namespace postrider::store
