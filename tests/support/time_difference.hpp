#pragma once

#include <algorithm>
#include <chrono>
#include <cmath>
#include <cstddef>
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
/// before it is not. None of them always comes first.
template <class Prepare, class Work>
double time_difference(std::size_t kinds, int rounds, Prepare prepare,
                       Work work) {
  using clock = std::chrono::steady_clock;
  std::vector<std::vector<double>> times(kinds);
  for (int round = 0; round < rounds; ++round)
    for (std::size_t turn = 0; turn < kinds; ++turn) {
      const auto kind = (turn + static_cast<std::size_t>(round)) % kinds;
      prepare(kind);
      const auto from = clock::now();
      work(kind);
      times[kind].push_back(
          std::chrono::duration<double, std::nano>(clock::now() - from)
              .count());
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
