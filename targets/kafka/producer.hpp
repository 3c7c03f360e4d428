#pragma once

#include "targets/kafka/record_queue.hpp"

#include <atomic>
#include <condition_variable>
#include <cstdint>
#include <memory>
#include <mutex>
#include <thread>
#include <vector>

namespace postrider::targets::kafka {

/// A producer that has seen this many topics is retired.
inline constexpr std::size_t max_topics = 1024;

/// A `client` and the thread that creates, serves and destroys it. It is used
/// once: after a failure, a reload or an idle period it closes for good.
/// Thread-safe, and only `cancel` and the destructor wait.
class producer {
public:
  enum class phase : std::uint8_t {
    open,
    retired, ///< takes no jobs, and closes when it has none left
    closing, ///< every job has ended; a DNS lookup can prolong this
    closed,
  };

  /// Takes the jobs, unless it throws because no thread can be started.
  producer(producer_settings settings, std::vector<attempt_job>& jobs);
  producer(const producer&) = delete;
  producer& operator=(const producer&) = delete;
  ~producer();

  /// Takes the jobs if it is open.
  bool submit(std::vector<attempt_job>& jobs);
  /// True if it was open and had no jobs.
  bool retire_if_idle();
  /// Closes it, and returns when every job has ended.
  void cancel();

  const producer_settings& settings() const { return settings_; }
  phase state() const;
  /// How its last jobs ended, once it is closing.
  outcome last_outcome() const;

private:
  using clock = std::chrono::steady_clock;

  void run();
  outcome serve(client& kafka, record_queue& records);
  /// Waits for news or the next tick. False if the producer is to close.
  bool take_jobs(record_queue& records);
  std::optional<outcome> inspect(const client& kafka,
                                 const record_queue& records);
  /// `failure`, with our resolver as its error if that is the cause. Nothing
  /// while the check runs.
  std::optional<outcome> explain_dns_failure(outcome failure,
                                             clock::time_point began);
  void end_jobs(record_queue& records, const outcome& result);
  void wake();

  const producer_settings settings_;
  mutable std::mutex mutex_;
  std::condition_variable changed_;
  std::vector<attempt_job> inbox_;
  phase phase_ = phase::open;
  bool busy_ = true; ///< has jobs, in `inbox_` or beyond
  bool woken_ = false;
  bool cancelled_ = false;
  clock::time_point last_busy_ = clock::now();
  outcome last_outcome_;
  /// The result of the resolver's check; `none` while it runs.
  std::shared_ptr<std::atomic<attempt_error>> dns_error_;
  std::thread thread_;
};

} // namespace postrider::targets::kafka
