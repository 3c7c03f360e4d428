#include "targets/dispatcher.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace postrider::targets {

namespace {

void fail_unrendered(const attempt_job& job) {
  attempt_result result;
  result.error = attempt_error::template_failure;
  result.detail = *job.template_error;
  job.done(std::move(result));
}

} // namespace

dispatcher::dispatcher(std::shared_ptr<net::http_client> loop,
                       std::span<const target* const> kinds)
    : loop_{std::move(loop)} {
  for (const auto* kind : kinds)
    senders_.push_back(kind->make_sender(loop_));
}

void dispatcher::send(std::vector<attempt_job> jobs) {
  std::erase_if(jobs, [](const attempt_job& job) {
    if (job.template_error)
      fail_unrendered(job);
    return job.template_error != nullptr;
  });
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
