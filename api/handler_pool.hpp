#pragma once

#include "api/common/call.hpp"
#include "ingest/judged_ingest.hpp"

#include <cstddef>
#include <functional>
#include <memory>
#include <string>

namespace postrider::api {

/// Keeps costly handlers off the threads that serve everybody: the I/O loops
/// and the query threads. Thread-safe.
///
/// A step runs where it is if its body is small and the same kind of request
/// (tenant, route and size) has not just taken a millisecond of CPU. All others
/// queue for the pool's threads, where tenants take turns by CPU time. One
/// tenant leaves a thread to the others, and only one body over 1 MiB is
/// handled at a time. The connections and the body buffer bound the queue.
class handler_pool {
public:
  using step = void (*)(call_ptr);

  /// Without threads, every step runs where it is. `throttled` may be empty.
  handler_pool(std::size_t threads, throttled_fn throttled);
  ~handler_pool();
  handler_pool(const handler_pool&) = delete;
  handler_pool& operator=(const handler_pool&) = delete;

  /// `tenant` is empty for the platform's keys. `is_costly`: the body may take
  /// long however small it is.
  void run(call_ptr request, const std::string& tenant, bool is_costly,
           step then);

  /// Queues the rest of a request that has waited for something else.
  void resume(const call_ptr& request, const std::string& tenant,
              std::function<void()> rest);

  /// Responds with 503 to what waits and ends the threads.
  void close();

private:
  class impl;
  std::shared_ptr<impl> impl_;
};

/// Continues an authenticated call of a route through the pool.
void in_turn(call_ptr request, handler_pool::step then);

/// Runs the route's handler in that way.
void run_handler(call_ptr request);

/// For `ingest_pipeline::submit`: resumes the call through the pool.
resume_fn resume_in_turn(call_ptr request);

} // namespace postrider::api
