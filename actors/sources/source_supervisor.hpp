#pragma once

#include "actors/connections/connection_report.hpp"
#include "actors/sources/source_worker.hpp"
#include "store/sources/source_store.hpp"

#include <chrono>
#include <condition_variable>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

namespace postrider::actors {

/// What a reload can change.
struct source_plan {
  std::vector<source_settings> sources;
  sources::event_rules rules;
  reader_factory open_reader = store::open_outbox;
  /// Describes the rules for connections. Queue sources restart if it changes.
  std::string broker_access = {};
};

struct source_supervisor_options {
  std::string database_url;
  std::string node_name;
  std::chrono::milliseconds lease{20'000};
  std::chrono::milliseconds heartbeat{2'000};
  std::shared_ptr<ingest_pipeline> ingest;
  /// No lease is taken before the schema and the declared tenants exist.
  std::function<bool()> is_ready;
  log_sink log;
  source_plan plan;
  /// Workers are replaced when it changes: see `history_status::generation`.
  std::function<std::uint64_t()> generation = [] { return 0; };
  /// The node's current id.
  std::function<uuid()> node = [] { return uuid{}; };
  /// It asks nodes that have more sources to release some.
  bool wants_share = true;
  counters_ptr counters = std::make_shared<actors::counters>();
};

/// One configured source as this node sees it.
struct source_reading {
  std::string name;
  source_status status;
  std::int64_t failed_rows = 0; ///< 0 unless this node is the owner
  std::shared_ptr<const sources::row_counts> counts;
};

/// Competes for the lease of each configured source, and runs one worker for
/// each that it owns. Its thread talks only to our own database, so no source
/// can delay a renewal. Thread-safe, except for `start` and `stop`.
class source_supervisor {
public:
  explicit source_supervisor(source_supervisor_options options);
  ~source_supervisor();

  void start();
  /// Starts, stops and restarts sources in the background.
  void apply(source_plan plan);
  /// Gives batches in progress a second, then releases the leases. Idempotent.
  void stop();
  /// Empty before the first heartbeat, and then as of the last one.
  std::vector<source_reading> readings() const;

private:
  struct entry {
    std::shared_ptr<sources::row_counts> counts =
        std::make_shared<sources::row_counts>();
    std::optional<store::source_lease> lease;
    std::unique_ptr<source_worker> worker;
    source_settings settings; ///< of the worker, as are the members below
    sources::event_rules rules;
    std::string broker_access;
    std::int64_t epoch = 0;
    std::uint64_t generation = 0;
  };

  void run();
  bool supervise(const source_plan& plan);
  void stop_outdated_workers(const source_plan& plan);
  void renew(const source_settings& source, const source_plan& plan);
  void request_share(const source_plan& plan);
  void hand_over(const std::string& source, entry& one);
  void publish_readings(const source_plan& plan);
  void release_all();

  source_supervisor_options options_;
  store::source_store store_;
  connection_report connection_{"source_supervisor", options_.counters};
  std::map<std::string, entry> entries_; ///< used only by the thread
  std::string logged_error_;
  mutable std::mutex mutex_; ///< guards `options_.plan` and the members below
  std::condition_variable wake_;
  std::vector<source_reading> readings_;
  bool plan_changed_ = false;
  bool stopping_ = false;
  std::thread thread_;
};

} // namespace postrider::actors
