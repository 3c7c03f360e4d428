#pragma once

#include "actors/counters.hpp"
#include "actors/log.hpp"
#include "ingest/pipeline.hpp"
#include "sources/outbox/relay.hpp"

#include <chrono>
#include <functional>
#include <memory>
#include <thread>

namespace postrider::actors {

/// Connects to a source. A call may outlive the node.
using reader_factory = std::function<std::unique_ptr<store::outbox_reader>(
    const source_settings&)>;

/// Runs one source for one term of its lease, and reconnects with backoff.
///
/// It is a thread rather than a detached actor because an actor system waits
/// for its actors, and connecting to a database that hangs cannot be
/// interrupted. Its methods are for one thread.
class source_worker {
public:
  using time_point = std::chrono::steady_clock::time_point;

  struct options {
    sources::relay_options relay;
    std::shared_ptr<ingest_pipeline> ingest;
    std::shared_ptr<store::failure_log> failures;
    std::shared_ptr<sources::row_counts> counts;
    log_sink log;
    reader_factory open_reader;
    std::string database_url = {}; ///< Postrider's own
    counters_ptr counters = std::make_shared<actors::counters>();
  };

  /// The thread ends by itself at `deadline`, unless that is extended.
  source_worker(options with, time_point deadline);
  /// Does not wait. A thread that is still connecting is left to time out, and
  /// no longer uses the pipeline or the log.
  ~source_worker();
  source_worker(const source_worker&) = delete;
  source_worker& operator=(const source_worker&) = delete;

  void extend(time_point deadline);
  /// Has it look for failed rows to retry or discard.
  void notify_of_requests();
  /// Ends it after the current batch. A second call interrupts that batch.
  void stop();
  bool stopping() const;
  /// Whether the thread has ended by `until`.
  bool finished(time_point until = {}) const;
  source_status status() const;

private:
  class state;
  std::shared_ptr<state> state_;
  std::thread thread_;
};

} // namespace postrider::actors
