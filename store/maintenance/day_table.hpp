#pragma once

#include "core/retention.hpp"
#include "core/uuid.hpp"
#include "store/pg/transaction.hpp"

#include <span>
#include <string>

// What the parts of retention share about the daily tables.
namespace postrider::store::day_table {

/// The comment on an expired day that holds little but needed events.
inline constexpr const char* reduced_comment =
    "expired: reduced to the events that are still needed";

/// Such as `2026-11-29`.
std::string date_of(day which);
/// Such as `postrider.event_20261129`.
std::string name_of(const char* parent, day which);
/// The lowest event id of a day or of a millisecond.
uuid first_id(std::chrono::sys_time<std::chrono::milliseconds> from);
/// The lowest id above this one.
uuid next_id(uuid id);
/// The text of an array of type `uuid[]`.
std::string id_array(std::span<const uuid> ids);

/// False while it is being detached, too.
bool is_attached(transaction& work, const std::string& table);

/// On Citus, a statement locks the parent and then every day. Locking a day
/// first would deadlock with it, and Citus would cancel the producer.
void lock_parent_on_citus(transaction& work, const std::string& parent);

/// Takes the retention lock if it is free, and limits the transaction's later
/// waits for locks to 100 ms.
bool take_turn(transaction& work);

} // namespace postrider::store::day_table
