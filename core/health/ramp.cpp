#include "core/health/ramp.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

namespace postrider {

namespace {

constexpr std::chrono::seconds ramp_window{1};
// A window with overloads is extended up to this long to collect samples.
constexpr std::chrono::seconds longest_ramp_window{5};
constexpr double min_window_samples = 16;
// So few overloads prove nothing, unless they are most of the window.
constexpr double few_overloads = 8;
constexpr double unlimited_rate = 10'000;
constexpr double headroom = 0.9;
// First step after a reduction; each further step is twice as large. A small
// sample gives an uncertain estimate and a larger first step.
constexpr double growth_after_overload = 0.05;
// With Retry-After, finding the limit again costs a whole pause, so each pause
// keeps the rate steady for longer.
constexpr double growth_after_pause = 0.01;
constexpr int steady_seconds_per_pause = 5;
constexpr int max_steady_seconds = 20;
// A larger failure share is never tolerated as steady.
constexpr double max_steady_share = 0.6;

} // namespace

ramp::ramp(int minimum, double recent, time_point start)
    : rate_{std::max({1.0, static_cast<double>(minimum), recent})},
      unpaced_{recent},
      accepted_{rate_},
      window_start_{start},
      reduced_at_{start},
      done_{minimum > unlimited_rate} {}

void ramp::advance(time_point now) {
  while (!done_ && now - window_start_ >= ramp_window) {
    auto length = std::min<std::chrono::nanoseconds>(now - window_start_,
                                                     longest_ramp_window);
    if (window_.overloads == 0)
      length = ramp_window;
    else if (window_.total() < min_window_samples
             && length < longest_ramp_window)
      return;
    window_start_ += length;
    evaluate(std::chrono::duration<double>{length}.count(), now);
    window_ = {};
  }
}

void ramp::record(const health_sign& result, time_point now) {
  advance(now);
  if (result.started < reduced_at_)
    return;
  if (result.effect == health_effect::rate_limited || result.timed_out) {
    ++window_.overloads;
  } else if (result.effect == health_effect::transient) {
    ++window_.errors;
  } else if (result.effect == health_effect::clears) {
    // Rejections return sooner than successes, which would skew the window.
    if (std::exchange(awaiting_success_, false)) {
      window_ = {};
      window_start_ = now;
    }
    ++window_.succeeded;
  }
}

void ramp::retry_after(time_point started, time_point now,
                       std::chrono::milliseconds pause) {
  if (started < reduced_at_)
    return;
  const auto sustained = std::max({accepted_, window_.succeeded, rate_ / 2});
  reduce(std::min(headroom * rate_, 0.98 * sustained), growth_after_pause, now);
  steady_until_ = now + pause + std::chrono::seconds{steady_seconds_};
  steady_seconds_ =
      std::min(steady_seconds_ + steady_seconds_per_pause, max_steady_seconds);
  window_ = {};
  window_start_ = now + pause;
  // Sending at full speed between the pauses delivered more than this.
  done_ = rate_ * std::chrono::duration<double>{pause}.count() < 0.7 * unpaced_;
}

void ramp::evaluate(double seconds, time_point now) {
  double resume = 0;
  if (window_.total() > 0) {
    const bool after_rejection =
        unconfirmed_ && unconfirmed_->cause.failure_share() > max_steady_share;
    if (!undo_useless_reduction() && overloaded()) {
      unconfirmed_ = {rate_, window_};
      // Nearly total rejection shows an exhausted quota, not the capacity.
      const bool rejected = window_.failure_share() > max_steady_share;
      reduce(headroom * window_.succeeded / seconds,
             rejected ? 1
                      : std::max(growth_after_overload, 3 / window_.total()),
             now);
      return;
    }
    if (after_rejection)
      resume = accepted_;
    accepted_ = window_.total() / seconds;
    baseline_.succeeded += window_.succeeded;
    baseline_.errors += window_.errors;
  }
  if (window_start_ <= steady_until_)
    return;
  rate_ = std::max(rate_ * (1 + growth_), resume);
  growth_ = std::min(growth_ * 2, 1.0);
  done_ = rate_ > unlimited_rate && growth_ == 1;
}

bool ramp::undo_useless_reduction() {
  if (!unconfirmed_)
    return false;
  const auto before = *unconfirmed_;
  unconfirmed_.reset();
  const auto share = window_.failure_share();
  const auto overloads = window_.overloads / window_.total();
  const auto& cause = before.cause;
  const bool helped = cause.overloads > 0
                          ? overloads < cause.overloads / cause.total() / 4
                          : share < cause.failure_share() / 2;
  if (helped || share > max_steady_share) {
    tolerated_overloads_ = std::min(tolerated_overloads_, overloads);
    return false;
  }
  tolerated_overloads_ = overloads;
  baseline_ = {};
  rate_ = before.rate;
  growth_ = 1;
  return true;
}

/// Both tests allow for several standard deviations of sampling noise.
bool ramp::overloaded() const {
  const auto total = window_.total();
  const auto expected = tolerated_overloads_ * total;
  if (window_.overloads
      > std::max(expected + 3 * std::sqrt(expected) + 1,
                 std::min(few_overloads, total * max_steady_share)))
    return true;
  const auto before = baseline_.total();
  if (before == 0)
    return false;
  const auto pooled = (window_.errors + baseline_.errors) / (total + before);
  const auto noise =
      std::sqrt(pooled * (1 - pooled) * (1 / total + 1 / before));
  return window_.errors / total - baseline_.failure_share()
         > std::max(0.1, 4 * noise);
}

void ramp::reduce(double to, double growth, time_point now) {
  rate_ = std::clamp(to, 1.0, rate_);
  growth_ = growth;
  reduced_at_ = now;
  awaiting_success_ = true;
}

} // namespace postrider
