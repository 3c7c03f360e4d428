#pragma once

#include "actors/engine.hpp"
#include "actors/supervision/root_supervisor.hpp"
#include "store/history/history_watch.hpp"

#include <atomic>
#include <chrono>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <vector>

namespace postrider::actors {

/// Runs one root supervisor for each history of the database. When a history
/// ends, its actors stop as those of a leaving node do, and new ones start
/// under a new node id. The two share no cache, so nothing that is remembered
/// by id can meet a row of another history. Thread-safe.
class generations {
public:
  /// What callers use of a root supervisor.
  struct entrance {
    std::shared_ptr<ingest_inbox> inbox = std::make_shared<ingest_inbox>();
    std::shared_ptr<question_inbox> questions =
        std::make_shared<question_inbox>();
  };

  /// `settings` returns new shared state each time. Neither is called before
  /// `start`.
  generations(std::function<root_options()> settings,
              std::function<live_options_ptr()> live);

  void start(caf::actor_system& system);
  /// Stops every root in order. False if one left work unfinished.
  bool stop(std::chrono::milliseconds timeout);

  /// Never null.
  std::shared_ptr<const entrance> current() const { return entrance_; }
  std::optional<root_supervisor_actor> root() const;
  history_status status() const;

private:
  struct retiring_root {
    root_supervisor_actor actor;
    std::shared_ptr<std::atomic<bool>> has_quit;
  };

  void spawn();
  void replace();
  void report(const store::history& change);

  std::function<root_options()> settings_;
  std::function<live_options_ptr()> live_;
  const uuid witness_;
  std::atomic<std::shared_ptr<const entrance>> entrance_{
      std::make_shared<const entrance>()};

  mutable std::mutex mutex_;            ///< guards the members below
  caf::actor_system* system_ = nullptr; ///< null unless running
  store_options store_;                 ///< of `root_`
  std::optional<root_supervisor_actor> root_;
  std::vector<retiring_root> retiring_;
  std::uint64_t intact_ = 0;
  std::uint64_t lossy_ = 0;
};

} // namespace postrider::actors
