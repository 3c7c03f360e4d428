#pragma once

#include "store/sources/outbox/outbox_table.hpp"
#include "store/sources/outbox/waiting_rows.hpp"

#include <memory>

namespace postrider::store {

/// Connects to a table that is to be polled, and checks it. Throws `error`.
outbox_table open_outbox_table(const source_settings& source);

/// Polls a table. One scan reads ahead the ids of up to 100,000 pending rows
/// (8 MiB), so a backlog drains quickly even if each scan has to sort the whole
/// table. A row that commits late is found by a later scan; see `new_row_scan`.
/// It does not read the rows in `followed`, which must outlive it.
std::unique_ptr<outbox_reader>
make_table_reader(outbox_table table, const source_settings& source,
                  const waiting_rows* followed = nullptr);

} // namespace postrider::store
