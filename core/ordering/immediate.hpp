#pragma once

#include "core/model.hpp"

namespace postrider {

/// Whether the delivery's first attempt passes its endpoint's backlog. The SQL
/// function `ingest_events` writes such a row as due at once, like a retry, in
/// a stream of its own.
inline bool is_immediate(const delivery& row) {
  return row.due != 0 && row.stream == -row.id && row.attempts == 0;
}

} // namespace postrider
