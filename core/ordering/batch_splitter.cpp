#include "core/ordering/batch_splitter.hpp"

#include <algorithm>
#include <utility>

namespace postrider {

namespace {

/// If not, no event can be the cause.
bool may_have_arrived(const attempt_result& result) {
  switch (result.error) {
  case attempt_error::dns_failure:
  case attempt_error::dns_unavailable:
  case attempt_error::address_blocked:
  case attempt_error::connect_refused:
  case attempt_error::connect_timeout:
  case attempt_error::connect_failed:
  case attempt_error::network_unreachable:
  case attempt_error::tls_failure:
  case attempt_error::tls_certificate:
  case attempt_error::token_failure:
    return result.status.has_value();
  default:
    return true;
  }
}

} // namespace

bool batch_splitter::splits(const failed_batch& batch,
                            const attempt_result& result, time_point now) {
  if (!may_have_arrived(result))
    return false;
  if (batch.events == 1) {
    if (!batch.is_final)
      note_single_failure(now);
    return false;
  }
  if (result.status == 413) {
    // More than half, so that both halves usually fit.
    const auto smaller = batch.bytes * 2 / 3;
    max_bytes_ =
        now < max_bytes_until_ ? std::min(max_bytes_, smaller) : smaller;
    max_bytes_until_ = now + size_memory;
  }
  if (!should_split(batch, result, now))
    return false;
  last_half_ = static_cast<int>((batch.events + 1) / 2);
  return true;
}

bool batch_splitter::should_split(const failed_batch& batch,
                                  const attempt_result& result,
                                  time_point now) const {
  if (batch.is_final || result.status == 413)
    return true;
  // A 500 points to the payload more often than other failures do.
  const int keeps_failing = result.status == 500 ? 2 : 3;
  return batch.failures >= keeps_failing && !batch.throttled
         && now >= paused_until_;
}

void batch_splitter::note_single_failure(time_point now) {
  if (now < paused_until_ || ++single_failures_ < outage_after)
    return;
  single_failures_ = 0;
  paused_until_ = now + outage_pause;
  abandoned_upto_ = last_part_;
}

void batch_splitter::note_success() {
  last_half_ = 0;
  single_failures_ = 0;
  paused_until_ = time_point::min();
}

batch_limits batch_splitter::limits(batch_limits configured, std::int64_t part,
                                    time_point now) const {
  if (now < max_bytes_until_ && std::cmp_less(max_bytes_, configured.max_bytes))
    configured.max_bytes = static_cast<int>(max_bytes_);
  if (is_narrowing(part))
    configured.max_events = std::min(configured.max_events, last_half_);
  return configured;
}

} // namespace postrider
