#include "core/retry/retry.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

namespace postrider {

namespace {

using namespace std::chrono_literals;
using std::chrono::milliseconds;

using named_policy = std::pair<std::string_view, retry_policy>;

const std::array<named_policy, 4>& policies() {
  static const std::array<named_policy, 4> all{{
      {"default",
       {{5s, 30s, 5min, 30min, 2h, 5h, 10h, 14h, 20h, 24h}, 11, 0.8, 1.2, 96h}},
      {"shop", {{5s, 30s, 5min, 30min, 4h}, 6, 1.0, 1.0, 7 * 24h}},
      {"railhook-out", {{1min, 5min, 15min, 1h, 6h, 24h}, 7, 0.5, 1.5, 96h}},
      // The last rung serves an endpoint that raises its count (S3.60).
      {"railhook-in", {{1min, 5min, 15min, 1h, 6h}, 5, 0.5, 1.5, 24h}},
  }};
  return all;
}

milliseconds wait_after(const std::vector<milliseconds>& waits, int made) {
  return waits[std::min(static_cast<std::size_t>(made), waits.size()) - 1];
}

milliseconds scaled_wait(milliseconds wait, double factor) {
  return milliseconds{
      std::llround(std::max(static_cast<double>(wait.count()) * factor, 0.0))};
}

const std::vector<milliseconds>& waits_for(const retry_policy& policy,
                                           attempt_failure failure) {
  if (policy.by_class.empty())
    return policy.waits;
  const auto status = std::to_string(failure.status);
  using names = std::array<std::string, 2>;
  for (const auto& name :
       failure.status != 0
           ? names{status, status.substr(0, 1) + "xx"}
           : names{failure.timed_out ? "timeout" : "", "network"})
    if (const auto found = policy.by_class.find(name);
        found != policy.by_class.end())
      return found->second;
  return policy.waits;
}

/// A geometric series whose first 30,000 terms add up to `max_age`. Each term
/// is 1/2,000 of the sum of those before it, so the early ones are negligible.
milliseconds least_unlimited_wait(milliseconds max_age, int made) {
  constexpr double growth = 1.0 / 2'000;
  return scaled_wait(max_age, growth * std::exp(growth * (made - 30'000)));
}

} // namespace

const retry_policy* find_retry_policy(std::string_view name) {
  for (const auto& [known, policy] : policies())
    if (known == name)
      return &policy;
  return nullptr;
}

std::vector<std::string_view> retry_policy_names() {
  std::vector<std::string_view> names;
  for (const auto& entry : policies())
    names.push_back(entry.first);
  return names;
}

milliseconds slowest(const retry_policy& policy) {
  milliseconds sum{0};
  for (int made = 1; made < policy.max_attempts && !policy.waits.empty();
       ++made) {
    auto longest = wait_after(policy.waits, made);
    for (const auto& [name, waits] : policy.by_class)
      longest = std::max(longest, wait_after(waits, made));
    sum += scaled_wait(longest, policy.jitter_high);
  }
  return sum;
}

std::optional<milliseconds> next_wait(const retry_policy& policy, int made,
                                      double random, attempt_failure failure) {
  if (made < 1 || made >= policy.max_attempts || policy.waits.empty())
    return std::nullopt;
  auto factor =
      policy.jitter_low + (policy.jitter_high - policy.jitter_low) * random;
  const auto wait =
      scaled_wait(wait_after(waits_for(policy, failure), made), factor);
  return policy.unlimited
             ? std::max(wait, least_unlimited_wait(policy.max_age, made))
             : wait;
}

} // namespace postrider
