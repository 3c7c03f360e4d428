#pragma once

#include "api/admin/config_ports.hpp"
#include "core/limits/throttle_board.hpp"
#include "core/model.hpp"
#include "core/retry/outcome_watch.hpp"
#include "ingest/pipeline.hpp"
#include "store/catalog/catalog.hpp"
#include "store/error.hpp"

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace postrider::api {

struct health_check {
  std::string name;
  bool ok = true;
  std::string detail;
};

/// A request to an endpoint beside all deliveries.
struct sample_request {
  endpoint_ptr to;
  event_ptr event;
  delivery row; ///< whose number no other has
};

/// Reports a tenant that is slowed or refused for being over its share.
using throttled_fn = std::function<void(const std::string&, shared_resource)>;

/// What the API needs of the engine. Every callback is called exactly once,
/// from another thread or at once.
struct ports {
  std::shared_ptr<ingest_pipeline> ingest;
  query_fn query;
  /// For costly handlers; with 0 they run on the server's threads.
  std::size_t handler_threads = 0;
  throttled_fn note_throttled; ///< may be empty
  /// Sends it as a delivery is sent, now; false, and no callback, when too many
  /// are under way. May be empty.
  std::function<bool(const sample_request&,
                     std::function<void(const attempt_result&)>)>
      send_sample;
  /// Tells of outcomes that this node has written; may be null.
  std::shared_ptr<outcome_watch> outcomes;
  /// Tells the engine that an endpoint or delivery was changed: only a hint.
  std::function<void()> changed;
  std::function<std::vector<health_check>()> ready;
  /// For the admin listener; may be empty.
  std::function<std::vector<health_check>()> alive;
  std::function<std::vector<health_check>()> started;
  /// The page of metrics in the text format of Prometheus.
  std::function<std::string()> metrics;
  /// Absent where the configuration can't be read again.
  std::optional<config_ports> config;
};

} // namespace postrider::api
