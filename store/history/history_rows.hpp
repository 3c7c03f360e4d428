#pragma once

#include "store/history/history.hpp"

#include <pqxx/pqxx>
#include <string>

namespace postrider::store {

/// Of a `postrider.history` row with the alias `h`, for `read_history`.
inline constexpr const char* history_columns = R"(
  h.number, h.id, h.cause, h.timeline, h.outcome, h.last_delivery,
  h.sequence_offset, postrider.epoch_ms(h.noticed_at) as noticed_ms,
  to_char(h.noticed_at, 'YYYY-MM-DD"T"HH24:MI:SS"Z"') as noticed_at,
  to_char(h.missing_from, 'YYYY-MM-DD"T"HH24:MI:SS"Z"') as missing_from)";

history read_history(const pqxx::row& row);

/// The cluster, objects and timeline as three SQL literals; null if unknown.
std::string server_literals(const server_identity& server);

} // namespace postrider::store
