#include "core/limits/pacing.hpp"

#include <algorithm>

namespace postrider {

void pacing::limit(std::optional<double> rate, time_point now) {
  if (rate == rate_)
    return;
  rate_ = rate;
  if (rate)
    own_.emplace(*rate, now);
  else
    own_.reset();
}

void pacing::rise(int minimum, double recent, time_point start) {
  rising_.emplace(minimum, recent, start);
  ramped_.emplace(rising_->rate(), start);
}

void pacing::level() {
  rising_.reset();
  ramped_.reset();
}

void pacing::record(const health_sign& result, std::chrono::milliseconds pause,
                    time_point now) {
  if (!rising_)
    return;
  if (pause.count() > 0 && result.effect == health_effect::rate_limited)
    rising_->retry_after(result.started, now, pause);
  else
    rising_->record(result, now);
  climb(now);
}

void pacing::climb(time_point now) {
  if (!rising_)
    return;
  rising_->advance(now);
  ramped_->set_rate(rising_->rate(), now);
  if (rising_->done())
    level();
}

int pacing::take(int wanted, time_point now) {
  climb(now);
  if (ramped_)
    wanted = ramped_->take(wanted, now);
  return own_ ? own_->take(wanted, now) : wanted;
}

std::optional<pacing::time_point> pacing::next(time_point now) {
  climb(now);
  std::optional<time_point> out;
  if (ramped_)
    out = ramped_->next(now);
  if (own_)
    out = std::max(out, own_->next(now));
  return out;
}

} // namespace postrider
