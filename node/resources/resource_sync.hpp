#pragma once

#include "actors/log.hpp"
#include "api/admin/config_ports.hpp"
#include "api/ports.hpp"
#include "node/resources/apply_resources.hpp"

#include <atomic>
#include <condition_variable>
#include <cstdint>
#include <functional>
#include <mutex>
#include <optional>
#include <string>
#include <thread>

namespace postrider::app {

/// Applies a node's declared resources at start and on reload. Thread-safe.
class resource_sync {
public:
  /// `changed` is called after a retry or a reload has changed something.
  resource_sync(config::reading started, actors::log_sink log,
                std::function<void()> changed);
  ~resource_sync();
  resource_sync(const resource_sync&) = delete;
  resource_sync& operator=(const resource_sync&) = delete;

  /// Tries once. While the database is unavailable or older nodes prevent the
  /// change, tries again every two seconds on its own thread.
  void start();

  /// Applies or previews `fresh`, and adds the result to `report`. Throws
  /// `std::runtime_error` if the database is unavailable.
  void reload(const config::reading& fresh, bool apply,
              api::config_report& report);

  /// Applies the latest resources again, in the background, when the engine's
  /// generation has changed: a failover or restore may have undone them. To be
  /// called regularly, from one thread.
  void follow_history(std::uint64_t generation);

  /// Absent once there is nothing left to apply.
  std::optional<api::health_check> readiness() const;
  /// The database rejected the file that the node started with.
  bool failed() const { return state_ == state::failed; }

private:
  enum class state : std::uint8_t {
    applied,
    awaiting_database,
    awaiting_upgrade,
    reapplying,
    failed
  };

  bool is_waiting() const;
  bool try_pending();
  void wait_for(state what, const std::string& cause);
  void retry();

  config::reading pending_;
  actors::log_sink log_;
  std::function<void()> changed_;
  std::atomic<state> state_{state::applied};
  std::mutex mutex_; ///< held while applying
  std::condition_variable wake_;
  bool ending_ = false;
  std::uint64_t generation_ = 1;
  std::string logged_cause_;
  std::thread retries_;
};

} // namespace postrider::app
