#pragma once

#include "api/admin/config_ports.hpp"
#include "core/asker.hpp"
#include "core/model.hpp"
#include "core/retry/outcome_watch.hpp"
#include "store/catalog/catalog.hpp"
#include "store/error.hpp"

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace postrider::api {

/// What the engine says to a batch of events.
struct ingest_answer {
  enum class status {
    stored,      ///< `results` has one entry for each event
    overloaded,  ///< the queue is full; nothing was stored
    unavailable, ///< the database is away; whether it was stored is unknown
    draining,    ///< this node is stopping; nothing was stored
  } what = status::stored;
  std::vector<ingest_result> results;
};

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

/// What the API needs of the engine. Every callback is called exactly once,
/// from another thread or at once.
struct ports {
  /// Many small calls are committed together; each gets its own answer.
  std::function<void(std::vector<new_event>,
                     std::function<void(ingest_answer)>)>
      ingest;
  /// Runs `job` on a thread that may block, with a connected catalog; tenants
  /// take turns.
  /// `failed` is called instead when the job throws `store::error`, or when
  /// too many jobs wait (an error of kind `transient`).
  std::function<void(asker of, std::function<void(store::catalog&)> job,
                     std::function<void(const store::error&)> failed)>
      query;
  /// Sends it as a delivery is sent, now; false, and no callback, when too many
  /// are under way. May be empty.
  std::function<bool(const sample_request&,
                     std::function<void(const attempt_result&)>)>
      send_sample;
  /// Tells of outcomes that this node has written; may be null.
  std::shared_ptr<outcome_watch> outcomes;
  /// Tells the engine that an endpoint or delivery was changed: only a hint.
  std::function<void()> changed;
  /// The same of event types; may be empty.
  std::function<void()> types_changed;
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
