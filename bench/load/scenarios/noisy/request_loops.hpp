#pragma once

#include "api/api_client.hpp"
#include "bench/load/report/log_histogram.hpp"

#include <chrono>
#include <condition_variable>
#include <cstddef>
#include <cstdint>
#include <list>
#include <map>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

namespace postrider::app {

struct repeated_request {
  std::string path;
  std::string body = {}; ///< empty: a GET
  std::size_t senders = 1;
  std::chrono::milliseconds pause{0}; ///< after each response
  std::chrono::milliseconds delay{0}; ///< before the first request
};

struct loop_counts {
  /// The events of batches, and other requests, that succeeded.
  std::uint64_t accepted = 0;
  std::uint64_t accepted_bytes = 0;
  std::uint64_t failed = 0; ///< requests without a 2xx response
  /// Requests by status; 0 stands for a timeout or a broken connection.
  std::map<int, std::uint64_t> statuses;
  std::uint64_t in_flight = 0;
  log_histogram latencies;
};

/// Repeats requests in closed loops. A sender waits 100 ms after a 429, a 503
/// or no response, whatever `Retry-After` says. Use it on one thread.
class request_loops {
public:
  ~request_loops() { stop(); }

  void start(const std::string& api_url, const std::string& token,
             const repeated_request& request);
  /// Abandons the requests in flight, and leaves the counts as they are.
  void stop();
  loop_counts counts() const;

private:
  void repeat(api_client& api, const repeated_request& request);

  mutable std::mutex mutex_; ///< guards the next two
  loop_counts counts_;
  bool stopped_ = false;
  std::condition_variable stopping_;
  std::list<api_client> clients_;
  std::vector<std::thread> senders_;
};

} // namespace postrider::app
