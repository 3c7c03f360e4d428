#include "targets/rabbitmq/channel.hpp"

#include "targets/broker_target.hpp"
#include "targets/rabbitmq/librabbitmq.hpp"

#include <algorithm>
#include <utility>

namespace postrider::targets::rabbitmq {

void channel::add(attempt_job job, steady::time_point now) {
  timeout_ = job.timeout;
  waiting_.push_back({std::move(job), now});
}

void channel::advance(steady::time_point now) {
  if (state_ == state::closed && !waiting_.empty()) {
    out_.open_channel(number_);
    state_ = state::opening;
    asked_at_ = now;
  }
  while (state_ == state::open && !waiting_.empty()) {
    if (!unconfirmed_.empty()
        && (waiting_.front().alone || unconfirmed_.begin()->second.alone))
      return;
    auto next = std::move(waiting_.front());
    waiting_.pop_front();
    if (is_past_lease(next.job, now)) {
      finish(next.job, next.started, attempt_error::cancelled);
    } else if (auto id = out_.publish(number_, next.job)) {
      next.message_id = *std::move(id);
      unconfirmed_.emplace_hint(unconfirmed_.end(), ++last_tag_,
                                std::move(next));
    } else {
      finish(next.job, next.started, attempt_error::broker_rejected,
             "the routing key or a header name exceeds 255 bytes, or the "
             "headers exceed one AMQP frame");
    }
  }
}

void channel::handle(const broker_frame& frame) {
  using enum broker_frame::kind;
  if (frame.what == channel_opened && state_ == state::opening
      && !waiting_.empty()
      && waiting_.back().job.to->broker->target.contains("exchange_type")) {
    // Awaits the answer, or a refusal would be blamed on the first message.
    out_.declare_exchange(number_, *waiting_.back().job.to->broker);
  } else if ((frame.what == channel_opened || frame.what == exchange_declared)
             && state_ == state::opening) {
    out_.select_confirms(number_);
    last_tag_ = 0;
    state_ = state::open;
  } else if (frame.what == channel_closed && state_ == state::closing) {
    state_ = state::closed;
  } else if (frame.what == channel_close) {
    closed_by_broker(frame);
  } else if (frame.what == ack || frame.what == nack) {
    confirm(frame);
  } else if (frame.what == returned) {
    // A return has no delivery tag; it comes before the message's confirm.
    for (auto& [tag, sent] : unconfirmed_)
      sent.returned = sent.returned || sent.message_id == frame.text;
  }
}

void channel::confirm(const broker_frame& frame) {
  auto at =
      frame.multiple ? unconfirmed_.begin() : unconfirmed_.find(frame.tag);
  while (at != unconfirmed_.end() && at->first <= frame.tag) {
    auto sent = std::move(at->second);
    at = unconfirmed_.erase(at);
    if (frame.what == broker_frame::kind::nack)
      finish(sent.job, sent.started, attempt_error::broker_nack,
             "the broker sent a nack; a queue may be full or unavailable");
    else if (sent.returned)
      finish(sent.job, sent.started, attempt_error::broker_unroutable,
             "no queue is bound to the routing key " + sent.job.route);
    else
      finish(sent.job, sent.started, attempt_error::none);
  }
}

void channel::closed_by_broker(const broker_frame& frame) {
  out_.close_channel_ok(number_);
  // If both sides close at once, the answer to our own close is still to come.
  if (state_ == state::closing)
    return;
  const bool opening = std::exchange(state_, state::closed) == state::opening;
  const bool about_a_message = frame.code == AMQP_PRECONDITION_FAILED
                               || frame.code == AMQP_ACCESS_REFUSED;
  if (opening)
    return end_all(attempt_error::broker_unavailable, frame.text);
  if (!about_a_message)
    return end_unconfirmed(attempt_error::broker_unavailable, frame.text);
  if (unconfirmed_.size() == 1)
    return end_unconfirmed(frame.code == AMQP_ACCESS_REFUSED
                               ? attempt_error::broker_auth
                               : attempt_error::broker_rejected,
                           frame.text);
  // The broker does not say which message it refused, so each goes by itself.
  for (auto at = unconfirmed_.rbegin(); at != unconfirmed_.rend(); ++at) {
    at->second.alone = true;
    at->second.returned = false;
    waiting_.push_front(std::move(at->second));
  }
  unconfirmed_.clear();
}

void channel::expire(steady::time_point now, attempt_error error,
                     const std::string& detail) {
  const auto late = [now](const outgoing& each) {
    return now - each.started >= each.job.timeout;
  };
  for (auto at = waiting_.begin(); at != waiting_.end();) {
    if (!late(*at) && !is_past_lease(at->job, now)) {
      ++at;
      continue;
    }
    finish(at->job, at->started, late(*at) ? error : attempt_error::cancelled,
           detail);
    at = waiting_.erase(at);
  }
  const auto any = [&](auto condition) {
    return std::ranges::any_of(
        unconfirmed_, [&](const auto& each) { return condition(each.second); });
  };
  const bool timed_out = any(late);
  if (!timed_out && !any([now](const outgoing& each) {
        return must_abort(each.job, now);
      }))
    return;
  // No retry is sent before the broker has confirmed this close, so it cannot
  // overtake the message it repeats.
  begin_close(now);
  end_unconfirmed(timed_out ? error : attempt_error::cancelled, detail);
}

void channel::end_unconfirmed(attempt_error error, const std::string& detail) {
  for (auto& [tag, sent] : std::exchange(unconfirmed_, {}))
    finish(sent.job, sent.started, error, detail);
}

void channel::end_all(attempt_error error, const std::string& detail) {
  end_unconfirmed(error, detail);
  for (auto& each : std::exchange(waiting_, {}))
    finish(each.job, each.started, error, detail);
}

void channel::begin_close(steady::time_point now) {
  out_.close_channel(number_);
  state_ = state::closing;
  asked_at_ = now;
}

void channel::close_if_idle() {
  if (state_ == state::open && idle())
    begin_close(steady::now());
}

bool channel::stalled(steady::time_point now) const {
  return (state_ == state::opening || state_ == state::closing)
         && now - asked_at_ >= timeout_;
}

} // namespace postrider::targets::rabbitmq
