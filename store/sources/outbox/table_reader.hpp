#pragma once

#include "store/sources/outbox/outbox_table.hpp"

#include <memory>

namespace postrider::store {

/// Connects to a table that is to be polled, and checks it. Throws `error`.
outbox_table open_outbox_table(const source_settings& source);

/// Passes on up to so many pending rows in order, with only their ids.
using table_scan =
    std::function<void(std::size_t, const std::function<void(outbox_row)>&)>;

/// Polls a table. One scan reads ahead the ids of up to 100,000 pending rows
/// (8 MiB), so a backlog drains quickly even if each scan has to sort the whole
/// table. Every scan starts at the first pending row, so a row that commits
/// late is found by the next one.
std::unique_ptr<outbox_reader> make_table_reader(outbox_table table,
                                                 const source_settings& source,
                                                 table_scan scan = {});

} // namespace postrider::store
