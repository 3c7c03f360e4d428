#include "core/health/concurrency_limit.hpp"

#include <algorithm>
#include <cmath>

namespace postrider {

namespace {

constexpr std::size_t max_concurrency_samples = 64;
constexpr int min_hold = 16;
constexpr int max_hold = 256;
// G-test statistic; random failures reach it about once in 15,000 samples.
constexpr double significant = 16;
constexpr double min_share_increase = 0.5;
// Taking back an increase needs only this part of that evidence.
constexpr double evidence_to_revert = 0.4;

double log_likelihood(double failed, double total) {
  const auto term = [total](double part) {
    return part > 0 ? part * std::log(part / total) : 0;
  };
  return term(failed) + term(total - failed);
}

} // namespace

bool concurrency_limit::record(int concurrency, bool failed, int maximum) {
  if (!failed)
    lone_failures_ = 0;
  if (limit_ > 0 && concurrency > limit_) { // began before the reduction
    if (!failed)
      ++limit_;
    return failed;
  }
  if (samples_.size() == max_concurrency_samples)
    samples_.erase(samples_.begin());
  samples_.push_back({concurrency, failed});
  if (const int threshold = find_threshold(); threshold > 0) {
    hold_ = limit_ > 0 ? std::min(hold_ * 2, max_hold) : min_hold;
    limit_ = threshold_ = threshold;
    step_ = 1;
    until_raise_ = std::max(hold_, limit_);
    std::erase_if(samples_, [threshold](const sample& one) {
      return one.concurrency > threshold;
    });
    return true;
  }
  if (limit_ > 0 && !failed && --until_raise_ == 0) {
    limit_ = limit_ + step_ < maximum ? limit_ + step_ : 0;
    step_ *= 2;
    until_raise_ = std::max(min_hold, limit_);
  }
  return false;
}

void concurrency_limit::probe_failed(int concurrency) {
  if (concurrency == 1 && ++lone_failures_ == 3)
    *this = {};
}

int concurrency_limit::failures() const {
  return static_cast<int>(
      std::count_if(samples_.begin(), samples_.end(),
                    [](const sample& one) { return one.failed; }));
}

/// The concurrency that best separates successes from failures; 0 if none does.
int concurrency_limit::find_threshold() const {
  const double failed = failures();
  if (failed < 3)
    return 0;
  auto sorted = samples_;
  std::sort(sorted.begin(), sorted.end(), [](const sample& a, const sample& b) {
    return a.concurrency < b.concurrency;
  });
  const auto total = static_cast<double>(sorted.size());
  int threshold = 0;
  double best = 0;
  double failed_below = 0;
  for (std::size_t i = 1; i < sorted.size(); ++i) {
    failed_below += sorted[i - 1].failed ? 1 : 0;
    const auto below = static_cast<double>(i);
    const auto above = total - below;
    const auto failed_above = failed - failed_below;
    const int level = sorted[i - 1].concurrency;
    const auto needed =
        limit_ > 0 && level >= threshold_ ? evidence_to_revert : 1;
    if (sorted[i].concurrency == level
        || failed_above / above - failed_below / below
               < needed * min_share_increase)
      continue;
    const auto gain = log_likelihood(failed_below, below)
                      + log_likelihood(failed_above, above)
                      - log_likelihood(failed, total);
    if (2 * gain > std::max(best, needed * significant)) {
      best = 2 * gain;
      threshold = level;
    }
  }
  return threshold;
}

} // namespace postrider
