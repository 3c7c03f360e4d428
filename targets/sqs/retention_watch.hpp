#pragma once

#include "targets/consumer.hpp"

#include <chrono>
#include <optional>
#include <span>

namespace postrider::targets::sqs {

/// SQS deletes messages silently at the end of their retention period. This
/// notices when a consumer has fallen so far behind that it may have missed
/// some.
class retention_watch {
public:
  using time = std::chrono::sys_time<std::chrono::milliseconds>;

  /// Messages that were sent before `read_until` have been read.
  retention_watch(std::chrono::seconds retention, time read_until)
      : retention_{retention}, read_until_{read_until} {}

  /// Call `check` first. An empty batch means that the queue is empty.
  void note_batch(std::span<const queue_message> batch, time now);
  /// Reports a possible loss, at most once in each retention period.
  std::optional<consumer_notice> check(time now);
  /// It changes at most 100 times in a retention period.
  time read_until() const { return read_until_; }

private:
  std::chrono::milliseconds retention_;
  time read_until_;
};

} // namespace postrider::targets::sqs
