#pragma once

#include "store/sources/outbox/outbox_table.hpp"

#include <memory>

namespace postrider::store {

/// Reads a table's existing rows, then its inserts in commit order. It holds
/// one batch in memory; the rest of a transaction waits in the server.
///
/// Creating a slot waits for the transactions that are running. If that takes
/// more than 3 s, it goes on during `read` and `waiting` says so.
std::unique_ptr<outbox_reader>
make_replication_reader(const source_settings& source,
                        std::shared_ptr<outbox_database> database,
                        outbox_table table);

} // namespace postrider::store
