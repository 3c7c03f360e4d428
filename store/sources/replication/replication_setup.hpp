#pragma once

#include "store/sources/outbox/outbox_database.hpp"
#include "store/sources/replication/pgoutput.hpp"

#include <optional>

namespace postrider::store {

/// The slot's name until the existing rows are published. A reader that finds
/// it knows that the initial copy must be repeated.
std::string copy_slot_name(const source_settings& source);

std::string drop_slot_advice(std::string_view slot);

struct slot_state {
  std::int64_t retained_bytes = 0;
  pgoutput::lsn confirmed = 0; ///< 0 while it is being created
  std::string problem;         ///< why it cannot be used, and the fix
  bool active = false;
  bool failover = false; ///< standbys may synchronize it
};

/// Nothing if there is no such slot.
std::optional<slot_state> find_slot(outbox_database& database,
                                    const std::string& name);

/// Why the existing publication would miss rows of the table; empty if not.
std::string publication_problem(outbox_database& database,
                                const source_settings& source,
                                const table_layout& layout);

/// A line for each of the first few partitions or children of the table whose
/// rows do not reach the stream.
std::vector<std::string> unreplicated_parts(outbox_database& database,
                                            const source_settings& source,
                                            const table_layout& layout);

/// One line for each reason why the table cannot be replicated.
std::vector<std::string> replication_problems(outbox_database& database,
                                              const source_settings& source,
                                              const table_layout& layout);

void create_missing_publication(outbox_database& database,
                                const source_settings& source,
                                const table_layout& layout);

} // namespace postrider::store
