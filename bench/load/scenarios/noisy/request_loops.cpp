#include "bench/load/scenarios/noisy/request_loops.hpp"

#include "bench/load/producer/payload.hpp"

#include <algorithm>
#include <charconv>
#include <string_view>

namespace postrider::app {

namespace {

using namespace std::chrono_literals;

/// A batch gets 200 even if it has rejected items.
std::uint64_t accepted_in(std::string_view response) {
  constexpr std::string_view of_batch = R"({"accepted":)";
  std::uint64_t count = 1;
  if (response.starts_with(of_batch))
    std::from_chars(response.data() + of_batch.size(),
                    response.data() + response.size(), count);
  return count;
}

} // namespace

void request_loops::start(const std::string& api_url, const std::string& token,
                          const repeated_request& request) {
  auto& api = clients_.emplace_back(api_url, token, 30s, request.senders);
  for (std::size_t i = 0; i < request.senders; ++i)
    senders_.emplace_back([this, &api, request] { repeat(api, request); });
}

void request_loops::repeat(api_client& api, const repeated_request& request) {
  std::unique_lock lock{mutex_};
  stopping_.wait_for(lock, request.delay, [this] { return stopped_; });
  while (!stopped_) {
    ++counts_.in_flight;
    lock.unlock();
    const auto began = monotonic_now();
    const auto [status, body, fault, detail, retry_after] = api.call(
        request.body.empty() ? "GET" : "POST", request.path, request.body);
    lock.lock();
    if (stopped_)
      return;
    --counts_.in_flight;
    ++counts_.statuses[status];
    counts_.latencies.add(monotonic_now() - began);
    if (status / 100 == 2) {
      counts_.accepted += accepted_in(body);
      counts_.accepted_bytes += request.body.size();
    } else {
      ++counts_.failed;
    }
    const bool busy = status == 0 || status == 429 || status == 503;
    stopping_.wait_for(lock, std::max(request.pause, busy ? 100ms : 0ms),
                       [this] { return stopped_; });
  }
}

void request_loops::stop() {
  {
    const std::lock_guard guard{mutex_};
    stopped_ = true;
  }
  stopping_.notify_all();
  for (auto& api : clients_)
    api.stop();
  for (auto& sender : senders_)
    sender.join();
  senders_.clear();
  clients_.clear();
}

loop_counts request_loops::counts() const {
  const std::lock_guard guard{mutex_};
  return counts_;
}

} // namespace postrider::app
