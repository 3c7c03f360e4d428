#pragma once

#include "store/known_server.hpp"

#include <cstdint>
#include <libpq-fe.h>

// Both take a non-blocking connection to a primary, need no privilege and
// change no session state. They throw `error` if the connection fails.
namespace postrider::store {

server_identity identify_server(PGconn* link);

/// When a restore was last declared in this database, in microseconds since
/// 1970; 0 if never.
std::int64_t restore_declared_at(PGconn* link);

} // namespace postrider::store
