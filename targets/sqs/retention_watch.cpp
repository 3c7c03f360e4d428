#include "targets/sqs/retention_watch.hpp"

#include "core/timestamp.hpp"

#include <algorithm>

namespace postrider::targets::sqs {

void retention_watch::note_batch(std::span<const queue_message> batch,
                                 time now) {
  auto oldest = now;
  for (const auto& one : batch)
    oldest = std::min(oldest, one.sent_at.value_or(now));
  if (oldest - read_until_ >= retention_ / 100)
    read_until_ = oldest;
}

std::optional<consumer_notice> retention_watch::check(time now) {
  if (now - read_until_ <= retention_)
    return std::nullopt;
  const auto since = std::exchange(read_until_, now);
  return consumer_notice{
      "the source fell behind by more than the queue's MessageRetentionPeriod, "
      "so SQS has deleted any unread messages that were sent after "
          + format_time(since) + " and are older than that period",
      true};
}

} // namespace postrider::targets::sqs
