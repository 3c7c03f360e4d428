#pragma once

#include "core/ingest.hpp"

#include <memory>
#include <vector>

namespace postrider {

namespace tracing {
class tracer;
}

/// Starts a span for each sampled event and makes it the event's `traceparent`,
/// so that attempts on any node become its children. Returns a callback that
/// ends the spans and calls `done`.
ingest_callback trace_ingest(const std::shared_ptr<tracing::tracer>& tracer,
                             std::vector<new_event>& events,
                             ingest_callback done);

} // namespace postrider
