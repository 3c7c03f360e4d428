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

/// Whether the request took too long for this node, the receiver or its proxy.
bool took_too_long(const attempt_result& result) {
  if (!result.status)
    return result.error == attempt_error::timeout_response
           || result.error == attempt_error::write_timeout;
  return (result.status == 408 || result.status == 504)
         && result.timings.total >= std::chrono::seconds{1};
}

} // namespace

void timeout_limit::note_timeout(std::size_t events) {
  if (events == 1) { // the size was not the cause
    ceiling_ = unlimited;
    succeeded_since_timeout_ = false;
    return;
  }
  if (succeeded_since_timeout_)
    ceiling_ = std::min(ceiling_, static_cast<int>(events / 2));
  max_events_ = 1;
  until_raise_ = raise_after;
}

void timeout_limit::note_success() {
  if (until_raise_ == 0)
    return;
  succeeded_since_timeout_ = true;
  if (--until_raise_ == 0) {
    until_raise_ = raise_after;
    ceiling_ *= 2;
    if (ceiling_ >= unlimited)
      *this = {};
  }
  max_events_ = std::min(2 * max_events_, ceiling_);
}

bool batch_splitter::splits(const failed_batch& batch,
                            const attempt_result& result, time_point now) {
  if (!may_have_arrived(result))
    return false;
  if (took_too_long(result))
    timeouts_.note_timeout(batch.events);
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
  if (!took_too_long(result))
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
  return (batch.failures >= keeps_failing || took_too_long(result))
         && !batch.throttled && now >= paused_until_;
}

void batch_splitter::note_single_failure(time_point now) {
  if (now < paused_until_ || ++single_failures_ < outage_after)
    return;
  single_failures_ = 0;
  paused_until_ = now + outage_pause;
  abandoned_upto_ = last_part_;
}

void batch_splitter::note_success() {
  timeouts_.note_success();
  last_half_ = 0;
  single_failures_ = 0;
  paused_until_ = time_point::min();
}

batch_limits batch_splitter::limits(batch_limits configured, std::int64_t part,
                                    time_point now) const {
  if (now < max_bytes_until_ && std::cmp_less(max_bytes_, configured.max_bytes))
    configured.max_bytes = static_cast<int>(max_bytes_);
  configured.max_events =
      std::min(configured.max_events, timeouts_.max_events());
  if (is_narrowing(part))
    configured.max_events = std::min(configured.max_events, last_half_);
  return configured;
}

} // namespace postrider
