#pragma once

#include "actors/log.hpp"

#include <cstdint>
#include <memory>
#include <string>

namespace postrider::tracing {
class tracer;
}

namespace postrider::app {

/// Sends a node's spans to the collector that the `OTEL_*` variables name, one
/// batch at a time, with a thread and an I/O loop of its own. Without a
/// collector it starts neither.
class span_exporter {
public:
  /// Logs what is wrong with the variables.
  span_exporter(const std::string& node_name, const actors::log_sink& log);
  ~span_exporter();
  span_exporter(const span_exporter&) = delete;
  span_exporter& operator=(const span_exporter&) = delete;

  /// Null while tracing is off.
  std::shared_ptr<tracing::tracer> tracer() const;

  struct tally {
    std::uint64_t exported = 0;
    std::uint64_t failed = 0;  ///< the collector did not take them
    std::uint64_t dropped = 0; ///< the queue was full
  };
  tally counted() const;

  /// Sends what is queued, for at most 3 s. Idempotent.
  void stop();
  /// Makes `stop` give up at once. Callable from any thread.
  void stop_now();

private:
  class impl;
  std::unique_ptr<impl> impl_;
};

} // namespace postrider::app
