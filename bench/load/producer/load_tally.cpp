#include "bench/load/producer/load_tally.hpp"

#include "bench/load/producer/payload.hpp"

#include <algorithm>

namespace postrider::app {

load_tally::load_tally(std::int64_t measure_from)
    : measure_from_{measure_from} {}

void load_tally::accepted(const load_portion& one) {
  const auto now = monotonic_now();
  const std::lock_guard guard{mutex_};
  counts_.accepted += one.count;
  const auto end = one.first + one.count;
  if (end > first_ + accepted_.size())
    accepted_.resize(end - first_);
  for (auto number = std::max(one.first, first_); number < end; ++number)
    accepted_[number - first_] = now;
  if (one.intended >= measure_from_)
    latencies_.add(now - one.intended);
}

void load_tally::refused(const load_portion& one) {
  const std::lock_guard guard{mutex_};
  counts_.refused += one.count;
}

void load_tally::failed(const load_portion& one, const std::string& why) {
  const std::lock_guard guard{mutex_};
  counts_.failed += one.count;
  counts_.trouble = why;
}

load_counts load_tally::counts() const {
  const std::lock_guard guard{mutex_};
  return counts_;
}

log_histogram load_tally::latencies() const {
  const std::lock_guard guard{mutex_};
  return latencies_;
}

std::int64_t load_tally::accepted_at(std::uint64_t number) const {
  const std::lock_guard guard{mutex_};
  const bool known = number >= first_ && number - first_ < accepted_.size();
  return known ? accepted_[number - first_] : 0;
}

void load_tally::forget_below(std::uint64_t number) {
  const std::lock_guard guard{mutex_};
  for (; first_ < number && !accepted_.empty(); ++first_)
    accepted_.pop_front();
  first_ = std::max(first_, number);
}

} // namespace postrider::app
