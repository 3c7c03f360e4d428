#include "core/tally.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>

namespace postrider {

namespace {

constexpr std::size_t first_split = tally::expired + 1;

std::size_t class_of(std::int64_t duration) {
  return static_cast<std::size_t>(
      std::lower_bound(tally::ends.begin(), tally::ends.end(), duration)
      - tally::ends.begin());
}

/// The boundary that ends the part above a split.
std::int32_t end_of_split(std::size_t split) {
  const auto end = tally::ends[class_of(tally::splits[split])];
  return split + 1 < tally::splits.size()
             ? std::min(end, tally::splits[split + 1])
             : end;
}

/// Interpolates between the boundaries, but stays within 15 % of any duration
/// between them.
std::chrono::milliseconds estimate(double low, double high, double share) {
  const auto lowest = std::ceil(high * 0.85);
  const auto highest = std::max(lowest, std::floor((low + 1) * 1.15));
  return std::chrono::milliseconds{
      std::llround(std::clamp(low + (high - low) * share, lowest, highest))};
}

} // namespace

void tally::add(std::chrono::milliseconds duration) noexcept {
  ++counts_[kinds + class_of(duration.count())];
  const auto below = static_cast<std::size_t>(
      std::lower_bound(splits.begin(), splits.end(), duration.count())
      - splits.begin());
  if (below > 0 && duration.count() <= end_of_split(below - 1))
    ++counts_[first_split + below - 1];
}

void tally::add(std::span<const std::int64_t> counts) noexcept {
  for (std::size_t i = 0; i < std::min(size, counts.size()); ++i)
    counts_[i] += counts[i];
  if (counts.size() != expired)
    return;
  // An earlier release wrote it: take each class as evenly filled.
  for (std::size_t i = 0; i < splits.size(); ++i) {
    const auto whole = class_of(splits[i]);
    const auto above = [&](std::int32_t boundary) {
      return std::llround(static_cast<double>(counts[kinds + whole])
                          * (ends[whole] - boundary)
                          / (ends[whole] - ends[whole - 1]));
    };
    counts_[first_split + i] += above(splits[i]) - above(end_of_split(i));
  }
}

std::int64_t tally::requests() const noexcept {
  return std::accumulate(counts_.begin() + kinds, counts_.begin() + expired,
                         std::int64_t{0});
}

std::span<const std::int64_t> tally::counts() const noexcept {
  auto used = size;
  while (used > first_split && counts_[used - 1] == 0)
    --used;
  return {counts_.data(), used};
}

std::optional<std::chrono::milliseconds>
tally::quantile(double part) const noexcept {
  if (requests() == 0)
    return std::nullopt;
  auto left = part * static_cast<double>(requests());
  std::size_t split = 0;
  for (std::size_t i = 0; i < ends.size(); ++i) {
    // The class's lowest part has what its splits do not.
    auto here = counts_[kinds + i];
    for (auto s = split; s < splits.size() && splits[s] < ends[i]; ++s)
      here -= counts_[first_split + s];
    for (auto low = i == 0 ? 0 : ends[i - 1];;) {
      const bool is_split = split < splits.size() && splits[split] < ends[i];
      const auto high = is_split ? splits[split] : ends[i];
      if (here > 0 && left <= static_cast<double>(here))
        return estimate(low, high, left / static_cast<double>(here));
      left -= static_cast<double>(here);
      if (!is_split)
        break;
      low = high;
      here = counts_[first_split + split++];
    }
  }
  return std::chrono::milliseconds{ends.back()};
}

} // namespace postrider
