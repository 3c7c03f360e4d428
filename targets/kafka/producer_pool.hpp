#pragma once

#include "targets/kafka/producer.hpp"

#include <list>
#include <memory>
#include <mutex>

namespace postrider::targets::kafka {

/// Open producers in one process. As many again may be on their way to closing.
inline constexpr std::size_t max_producers = 32;

/// The producers of the process, shared by all workers. Thread-safe.
class producer_pool {
public:
  /// The same pool as long as anyone holds it.
  static std::shared_ptr<producer_pool> shared();

  /// Passes the jobs to a producer with these settings, or returns why there is
  /// none and leaves them. Does not wait for any I/O.
  outcome submit(const producer_settings& settings,
                 std::vector<attempt_job>& jobs);
  /// Returns when every job submitted so far has ended.
  void cancel_all();

private:
  bool make_room();

  std::mutex mutex_;
  /// Least recently used first.
  std::list<std::shared_ptr<producer>> producers_;
};

} // namespace postrider::targets::kafka
