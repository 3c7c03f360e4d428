#include "targets/kafka/record_queue.hpp"

#include "targets/broker_target.hpp"

#include <algorithm>
#include <utility>

namespace postrider::targets::kafka {

void record_queue::add(attempt_job job, time_point now) {
  if (!job.headers.fault().empty())
    return finish(job, now, attempt_error::internal, job.headers.fault());
  auto& of = topics_[job.to->broker->servers.front().target.substr(1)];
  const auto size =
      job.body->size() + job.headers.text().size() + job.route.size();
  if (size > max_topic_bytes)
    return finish(job, now, attempt_error::broker_rejected,
                  "the record is larger than 64 MiB");
  if (of.bytes + size > max_topic_bytes || bytes_ + size > max_queued_bytes
      || records_.size() == max_queued_records)
    return finish(job, now, attempt_error::local_resources,
                  "the Kafka producer's queue is full");
  auto& added = records_.emplace_back(record{std::move(job), now, &of, size});
  added.position = std::prev(records_.end());
  of.waiting.push_back(&added);
  of.bytes += size;
  bytes_ += size;
}

void record_queue::exchange(client& kafka, time_point now) {
  for (const auto& report : kafka.poll())
    accept_report(report);
  for (auto& [name, each] : topics_) {
    while (!each.suspects.empty() && each.produced == 0) {
      produce_next(kafka, name, each.suspects, now);
      each.isolating = each.produced != 0;
    }
    while (!each.waiting.empty() && each.suspects.empty() && !each.isolating)
      produce_next(kafka, name, each.waiting, now);
  }
}

void record_queue::accept_report(const delivery_report& report) {
  auto& reported = *static_cast<record*>(report.tag);
  auto& of = *reported.of;
  reported.produced = false;
  --of.produced;
  const bool was_alone = std::exchange(of.isolating, false);
  if (report.result.error == attempt_error::broker_rejected && !was_alone)
    of.suspects.push_back(&reported);
  else
    end(reported, report.result);
}

void record_queue::produce_next(client& kafka, const std::string& name,
                                std::deque<record*>& from, time_point now) {
  auto& next = *from.front();
  from.pop_front();
  if (is_past_lease(next.job, now))
    return end(next, {attempt_error::cancelled});
  if (now - next.started > next.job.timeout)
    return end(next, {attempt_error::write_timeout,
                      "waited for a rejected batch to be sent again"});
  const auto result = kafka.produce(name, next.job, &next);
  if (result.error != attempt_error::none)
    return end(next, result);
  next.produced = true;
  ++next.of->produced;
}

void record_queue::end(record& which, const outcome& result) {
  finish(which.job, which.started, result.error, result.detail);
  which.of->bytes -= which.size;
  bytes_ -= which.size;
  records_.erase(which.position);
}

void record_queue::finish_all(const outcome& result) {
  for (auto& each : records_)
    if (each.job.done)
      finish(each.job, each.started, result.error, result.detail);
}

bool record_queue::holds_aborted(time_point now) const {
  return std::ranges::any_of(records_, [now](const record& each) {
    return each.produced && must_abort(each.job, now);
  });
}

} // namespace postrider::targets::kafka
