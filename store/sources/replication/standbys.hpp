#pragma once

#include "store/sources/outbox/postgresql_client.hpp"

#include <string>

// How a source's stream interacts with the standbys of its server.
namespace postrider::store {

/// Why the server would take the connection `stream` for a synchronous standby,
/// and the fix; empty if it would not.
std::string synchronous_standby_problem(outbox_database& database,
                                        const postgresql_client& stream,
                                        const source_settings& source);

bool has_synchronous_standbys(outbox_database& database);

/// The inactive or missing slots in `synchronized_standby_slots`. The server
/// streams nothing to a failover slot until they are back.
std::string absent_standby_slots(outbox_database& database);

inline bool has_failover_slots(const postgresql_client& client) {
  return PQserverVersion(client.handle()) >= 170000;
}

} // namespace postrider::store
