#pragma once

#include "core/limits/throttle_board.hpp"

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <list>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <thread>
#include <unordered_map>
#include <vector>

namespace postrider {

/// Threads for computations whose cost a tenant controls, so that they hold up
/// no thread that tenants share. Tenants take turns. One that has a job running
/// gets another thread only while fewer than `share` are busy, which leaves
/// `spare` threads to those that have none. Threads start when they are needed,
/// with all signals blocked. Callers bound the number of jobs. Thread-safe.
class tenant_workers {
public:
  static constexpr std::size_t spare = 8;
  /// A longer wait behind the tenant's own jobs is noted as throttling.
  static constexpr std::chrono::milliseconds notable_wait{100};

  /// Orders the jobs of one tenant, lowest first. The steps of one task share
  /// a rank, one at a time, so that it ends before later tasks begin.
  using rank = std::uint64_t;

  explicit tenant_workers(std::size_t share,
                          std::shared_ptr<throttle_board> throttled = {})
      : share_{share}, throttled_{std::move(throttled)} {}
  ~tenant_workers() { stop(); }
  tenant_workers(const tenant_workers&) = delete;
  tenant_workers& operator=(const tenant_workers&) = delete;

  /// Higher than all before, and never 0.
  rank next_rank() { return ++last_rank_; }
  /// The job must neither throw nor own this object. False, with the job
  /// dropped, after `stop` or if there is no thread and none can be started.
  bool submit(const std::string& tenant, rank of, std::function<void()> job);
  /// Drops a job. False if it has already started.
  bool withdraw(const std::string& tenant, rank of);
  /// Drops the jobs that wait, and waits for those that run.
  void stop();

private:
  struct waiting_job {
    std::function<void()> run;
    throttle_board::time_point since;
    bool behind_own = false;
  };
  struct account {
    std::map<rank, waiting_job> waiting;
    std::size_t running = 0;
  };
  using entry = std::pair<const std::string, account>;

  void start_thread();
  std::list<entry*>::iterator next_turn();
  void work();
  void forget_if_idle(const entry& tenant);

  const std::size_t share_;
  const std::shared_ptr<throttle_board> throttled_;
  std::atomic<rank> last_rank_{0};
  std::mutex mutex_;
  std::condition_variable changed_;
  std::unordered_map<std::string, account> accounts_;
  std::list<entry*> order_; ///< the accounts with waiting jobs
  std::vector<std::thread> threads_;
  std::size_t waiting_ = 0;
  std::size_t running_ = 0;
  bool stopped_ = false;
};

} // namespace postrider
