#include "core/limits/throttle_advice.hpp"

namespace postrider {

throttle_advice advice_for(shared_resource resource) {
  switch (resource) {
  case shared_resource::ingest_connections:
    return {"Its publishes need many deliveries, bytes or filters, so other "
            "tenants go first.",
            "Have it publish more evenly or to fewer endpoints, or raise "
            "ingest.connections."};
  case shared_resource::ingest_queue:
    return {"It holds most of the full ingest queue, so its publishes get 503.",
            "Have it send fewer requests at once, or raise api.queue_limit "
            "and api.max_buffered_bytes."};
  case shared_resource::filters:
    return {"Its filters take too long at publishing, so they run in the "
            "background and its deliveries are delayed.",
            "Have it use fewer or simpler filters, or smaller payloads."};
  case shared_resource::api_cpu:
    return {"Its request bodies wait their turn for parsing or validation.",
            "Have it send smaller or fewer bodies, or add API nodes."};
  case shared_resource::api_queries:
    return {"Its API queries wait their turn for a database connection, and "
            "get 503 if too many wait.",
            "Have it make fewer or narrower queries, or raise "
            "storage.query_connections."};
  case shared_resource::api_changes:
    return {"Its keys or portal links have made too many or too large "
            "changes, so further ones get 429.",
            "Look for a loop in its audit log. Keys of the platform have no "
            "such limit."};
  case shared_resource::delivery_cpu:
    return {"Its TLS handshakes, templates or large headers wait their turn "
            "for the CPU.",
            "Have it keep connections open, use smaller keys, templates and "
            "headers, or add workers."};
  case shared_resource::delivery_memory:
    return {"Its requests wait for memory.",
            "Have it use smaller bodies and headers or faster receivers, or "
            "raise delivery.window_bytes."};
  }
  return {};
}

} // namespace postrider
