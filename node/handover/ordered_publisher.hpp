#pragma once

#include "net/http_client.hpp"
#include "targets/target.hpp"

#include <condition_variable>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <mutex>
#include <set>
#include <vector>

namespace postrider::app {

/// Publishes messages to one broker, one at a time in each stream. After a
/// failure the rest of that stream is not sent, in later calls either.
class ordered_publisher {
public:
  /// A scope and a stream within it.
  using stream_id = std::pair<std::int64_t, std::int64_t>;
  struct item {
    stream_id stream;
    targets::message content;
  };
  /// Gets an item's index and result; false ends the call early.
  using observer = std::function<bool(std::size_t, const attempt_result&)>;

  /// `like` has the destination and the timeouts.
  ordered_publisher(net::http_client_options options,
                    targets::attempt_job like);
  ~ordered_publisher();
  ordered_publisher(const ordered_publisher&) = delete;
  ordered_publisher& operator=(const ordered_publisher&) = delete;

  /// Returns once nothing is in flight. `observe` runs on the caller's thread.
  void publish(std::vector<item> items, const observer& observe);

private:
  using result_list = std::vector<std::pair<std::size_t, attempt_result>>;

  targets::attempt_job job_for(std::size_t index, targets::message content);
  result_list wait_for_results();

  targets::attempt_job like_;
  std::set<stream_id> failed_;
  std::mutex mutex_;
  std::condition_variable arrived_;
  result_list results_;
  std::shared_ptr<net::http_client> loop_;
  std::unique_ptr<targets::sender> sender_;
};

} // namespace postrider::app
