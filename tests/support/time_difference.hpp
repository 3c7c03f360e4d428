#pragma once

#include <algorithm>
#include <chrono>
#include <cmath>
#include <cstddef>
#include <numeric>
#include <random>
#include <vector>

namespace postrider::testing {

/// Yuen's t of the differences between paired times; above 4.5 they differ.
/// Pairing cancels changes in the machine's speed, which would otherwise hide a
/// real difference. Trimming a fifth at each end removes interrupted rounds.
inline double paired_t(std::vector<double> times,
                       const std::vector<double>& others) {
  for (std::size_t i = 0; i < times.size(); ++i)
    times[i] -= others[i];
  std::sort(times.begin(), times.end());
  const auto cut = times.size() / 5;
  const auto kept = static_cast<double>(times.size() - 2 * cut);
  const double low = times[cut];
  const double high = times[times.size() - 1 - cut];
  double trimmed_mean = 0;
  for (std::size_t i = cut; i < times.size() - cut; ++i)
    trimmed_mean += times[i] / kept;
  double mean = 0;
  for (auto& each : times) {
    each = std::clamp(each, low, high);
    mean += each / static_cast<double>(times.size());
  }
  double squares = 0;
  for (const auto each : times)
    squares += (each - mean) * (each - mean);
  // One nanosecond stands in for the variance that a coarse clock hides.
  return std::abs(trimmed_mean)
         / std::sqrt(std::max(squares, kept) / (kept * (kept - 1)));
}

/// The largest `paired_t` between the first of so many kinds of work and any
/// other, each done `rounds` times. `work(kind)` is timed, `prepare(kind)`
/// before it is not. The order is random: a fixed one can be in step with other
/// cycles, such as the allocator's reuse of addresses, and so favour a kind.
template <class Prepare, class Work>
double time_difference(std::size_t kinds, int rounds, Prepare prepare,
                       Work work) {
  using clock = std::chrono::steady_clock;
  std::vector<std::vector<double>> times(kinds);
  std::vector<std::size_t> order(kinds);
  std::iota(order.begin(), order.end(), 0);
  std::mt19937 random{1};
  for (int round = 0; round < rounds; ++round) {
    std::shuffle(order.begin(), order.end(), random);
    for (const auto kind : order) {
      prepare(kind);
      const auto from = clock::now();
      work(kind);
      const std::chrono::duration<double, std::nano> took = clock::now() - from;
      times[kind].push_back(took.count());
    }
  }
  double most = 0;
  for (std::size_t kind = 1; kind < kinds; ++kind)
    most = std::max(most, paired_t(times[0], times[kind]));
  return most;
}

/// The least of up to thirty measurements, or the first below 4.5: a busy
/// machine can make any two kinds differ, but not every time.
template <class Measure>
double steady_difference(Measure measure) {
  double least = HUGE_VAL;
  for (int i = 0; i < 30 && least >= 4.5; ++i)
    least = std::min(least, measure());
  return least;
}

} // namespace postrider::testing
