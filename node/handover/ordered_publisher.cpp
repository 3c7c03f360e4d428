#include "node/handover/ordered_publisher.hpp"

#include "targets/dispatcher.hpp"

#include <utility>

namespace postrider::app {

ordered_publisher::ordered_publisher(net::http_client_options options,
                                     targets::attempt_job like)
    : like_{std::move(like)},
      loop_{std::make_shared<net::http_client>(std::move(options))},
      sender_{std::make_unique<targets::dispatcher>(loop_)} {}

ordered_publisher::~ordered_publisher() {
  loop_->stop();
  sender_->stop();
}

targets::attempt_job ordered_publisher::job_for(std::size_t index,
                                                targets::message content) {
  auto job = like_;
  static_cast<targets::message&>(job) = std::move(content);
  job.done = [this, index](attempt_result result) {
    const std::lock_guard lock{mutex_};
    results_.emplace_back(index, std::move(result));
    arrived_.notify_one();
  };
  return job;
}

ordered_publisher::result_list ordered_publisher::wait_for_results() {
  std::unique_lock lock{mutex_};
  arrived_.wait(lock, [this] { return !results_.empty(); });
  return std::exchange(results_, {});
}

void ordered_publisher::publish(std::vector<item> items,
                                const observer& observe) {
  constexpr std::size_t window = 256;
  std::deque<std::size_t> ready;
  std::map<std::size_t, std::size_t> successors;
  std::map<stream_id, std::size_t> last;
  for (std::size_t index = 0; index < items.size(); ++index) {
    if (failed_.contains(items[index].stream))
      continue;
    if (const auto [at, first] = last.emplace(items[index].stream, index);
        first)
      ready.push_back(index);
    else
      successors.emplace(std::exchange(at->second, index), index);
  }
  bool going = true;
  for (std::size_t in_flight = 0;;) {
    std::vector<targets::attempt_job> jobs;
    for (; going && !ready.empty() && in_flight < window; ready.pop_front()) {
      jobs.push_back(
          job_for(ready.front(), std::move(items[ready.front()].content)));
      ++in_flight;
    }
    if (in_flight == 0)
      return;
    if (!jobs.empty())
      sender_->send(std::move(jobs));
    for (const auto& [index, result] : wait_for_results()) {
      --in_flight;
      going = observe(index, result) && going;
      if (!result.confirmed)
        failed_.insert(items[index].stream);
      else if (const auto next = successors.find(index);
               next != successors.end())
        ready.push_back(next->second);
    }
  }
}

} // namespace postrider::app
