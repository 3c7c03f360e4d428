#include "targets/dispatcher.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace postrider::targets {

dispatcher::dispatcher(std::shared_ptr<net::http_client> loop,
                       std::span<const target* const> kinds)
    : loop_{std::move(loop)} {
  for (const auto* kind : kinds)
    senders_.push_back(kind->make_sender(loop_));
}

void dispatcher::send(std::vector<attempt_job> jobs) {
  while (!jobs.empty()) {
    const auto kind = jobs.front().to->kind;
    const auto others = std::stable_partition(
        jobs.begin(), jobs.end(),
        [kind](const attempt_job& job) { return job.to->kind == kind; });
    std::vector<attempt_job> rest(std::make_move_iterator(others),
                                  std::make_move_iterator(jobs.end()));
    jobs.erase(others, jobs.end());
    senders_.at(static_cast<std::size_t>(kind))
        ->send(std::exchange(jobs, std::move(rest)));
  }
}

void dispatcher::stop() {
  for (const auto& one : senders_)
    one->stop();
}

} // namespace postrider::targets
