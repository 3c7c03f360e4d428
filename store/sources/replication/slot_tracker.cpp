#include "store/sources/replication/slot_tracker.hpp"

#include <fmt/format.h>

namespace postrider::store {

namespace {

std::string lsn_text(pgoutput::lsn position) {
  return fmt::format("{:X}/{:X}", position >> 32, position & 0xffffffff);
}

} // namespace

std::optional<std::string>
slot_tracker::reconcile(const std::string& name,
                        const std::optional<slot_state>& slot) {
  if (journal_ == nullptr)
    return std::nullopt;
  const auto recorded = journal_->position();
  const auto position = recorded.value_or(0);
  std::optional<std::string> loss;
  if (recorded && !slot)
    loss = fmt::format(
        "replication slot \"{}\" was dropped or lost in a failover; the table "
        "is copied again, but unpublished rows that it no longer has are lost",
        name);
  else if (slot && position != 0 && slot->confirmed > position)
    loss = fmt::format(
        "replication slot \"{}\" is at {}, but rows were published only up to "
        "{}: it was recreated or advanced, or Postrider's database was "
        "restored; drop the slot to copy the rows that the table still has",
        name, lsn_text(slot->confirmed), lsn_text(position));
  if (loss)
    journal_->record_loss(*loss);
  if (slot && slot->confirmed > position)
    allow(slot->confirmed);
  return loss;
}

void slot_tracker::allow(pgoutput::lsn position) {
  if (journal_ != nullptr)
    journal_->record_position(position);
}

} // namespace postrider::store
