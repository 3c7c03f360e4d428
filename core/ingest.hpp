#pragma once

#include "core/model.hpp"

#include <functional>
#include <vector>

namespace postrider {

enum class ingest_status {
  stored,      ///< there is one result for each event
  overloaded,  ///< the queue is full; nothing was stored
  unavailable, ///< no database; the events may or may not be stored
  draining,    ///< this node is stopping; nothing was stored
  too_costly,  ///< too many deliveries for one commit; nothing was stored
  failed,      ///< the database rejected the statement; nothing was stored
};

/// The result of publishing a batch of events.
struct ingest_answer {
  ingest_status what = ingest_status::stored;
  std::vector<ingest_result> results;
};

/// Called exactly once, immediately or on another thread.
using ingest_callback = std::function<void(ingest_answer)>;
using ingest_fn = std::function<void(std::vector<new_event>, ingest_callback)>;

} // namespace postrider
