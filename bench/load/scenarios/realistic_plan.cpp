#include "bench/load/scenarios/realistic_plan.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <numeric>
#include <stdexcept>

namespace postrider::app {

namespace {

using namespace std::chrono_literals;

constexpr long long max_planned_events = 2'000'000;
constexpr double default_max_in_flight = 32;
constexpr double max_utilisation = 0.5;
constexpr int large_runs = 3;
constexpr std::size_t large_run_length = 40;

void require_option(bool valid, const std::string& error) {
  if (!valid)
    throw std::invalid_argument{error};
}

receiver_kind kind_of_endpoint(const realistic_options& options,
                               std::size_t endpoint) {
  if (!options.kinds.empty())
    return options.kinds[endpoint % options.kinds.size()];
  if (endpoint % 2 == 0)
    return receiver_kind::healthy;
  return static_cast<receiver_kind>(1
                                    + endpoint / 2 % (default_kind_count - 1));
}

receiver_profile draw_profile(const realistic_options& options,
                              receiver_kind kind, std::mt19937_64& random) {
  std::uniform_real_distribution log_latency{std::log(20.0), std::log(500.0)};
  std::uniform_real_distribution incident_at{0.1, 0.2};
  return {.kind = kind,
          .fifo = options.fifo.value_or(kind != receiver_kind::overload),
          .latency = options.latency.value_or(std::chrono::milliseconds{
              std::lround(std::exp(log_latency(random)))}),
          .incident_from = std::chrono::duration_cast<run_time>(
              options.duration * incident_at(random)),
          .outage = options.outage,
          .seed = random()};
}

double max_load(const receiver_profile& receiver) {
  if (receiver.latency == 0ms)
    return HUGE_VAL;
  return max_utilisation * (receiver.fifo ? 1 : default_max_in_flight)
         / std::chrono::duration<double>(receiver.latency).count();
}

/// Zipf shares of the rate; what exceeds an endpoint's cap goes to the others.
std::vector<double> split_load(const realistic_options& options,
                               const std::vector<receiver_profile>& receivers) {
  const auto weight = [&](std::size_t endpoint) {
    return std::pow(static_cast<double>(endpoint + 1), -options.skew);
  };
  double weight_left = 0;
  double capacity = 0;
  for (std::size_t i = 0; i < receivers.size(); ++i) {
    weight_left += weight(i);
    capacity += max_load(receivers[i]);
  }
  require_option(
      options.rate <= capacity,
      fmt::format("--rate must be at most {:g}, half of what these endpoints "
                  "can carry; or lower --latency, add --endpoints or use "
                  "--ordering none",
                  std::floor(capacity * 10) / 10));
  std::vector<std::size_t> tightest_first(receivers.size());
  std::iota(tightest_first.begin(), tightest_first.end(), std::size_t{0});
  std::sort(tightest_first.begin(), tightest_first.end(), [&](auto a, auto b) {
    return max_load(receivers[a]) / weight(a)
           < max_load(receivers[b]) / weight(b);
  });
  std::vector<double> loads(receivers.size());
  auto rate_left = options.rate;
  for (const auto i : tightest_first) {
    loads[i] =
        std::min(max_load(receivers[i]), rate_left * weight(i) / weight_left);
    rate_left -= loads[i];
    weight_left -= weight(i);
  }
  return loads;
}

/// The runs start a quarter of the duration apart. Each ends after half of that
/// at the latest, so that an endpoint with little traffic has good events too.
void plan_large_events(const realistic_options& options, realistic_plan& plan) {
  const auto interval = run_time{options.duration} / (large_runs + 1);
  const auto first_event_from = [&](run_time time) {
    const auto seconds = std::chrono::duration<double>(time).count();
    return std::min(plan.endpoint_of.size(), static_cast<std::size_t>(std::ceil(
                                                 seconds * options.rate)));
  };
  for (std::size_t i = 0; i < plan.receivers.size(); ++i) {
    auto& receiver = plan.receivers[i];
    if (receiver.kind != receiver_kind::size_rule)
      continue;
    for (int run = 0; run < large_runs; ++run) {
      const auto start = receiver.incident_from + run * interval;
      const auto end = first_event_from(start + interval / 2);
      auto left = large_run_length;
      for (auto event = first_event_from(start); event < end && left > 0;
           ++event)
        if (plan.endpoint_of[event] == i) {
          receiver.large_events.insert(event);
          --left;
        }
    }
  }
}

} // namespace

realistic_plan plan_realistic(const realistic_options& options) {
  require_option(options.duration <= 24h, "--duration must be at most 24h");
  require_option(options.drain >= 2s && options.drain <= 1h,
                 "--drain must be between 2s and 1h");
  require_option(options.kinds.size() <= options.endpoints,
                 "--kinds names more kinds than there are --endpoints");
  require_option(std::isfinite(options.rate), "--rate must be a number");
  const auto events = std::llround(
      options.rate * std::chrono::duration<double>(options.duration).count());
  require_option(
      events >= 1 && events <= max_planned_events,
      fmt::format("--rate times --duration must give 1 to {} events, not {}",
                  max_planned_events, events));
  std::mt19937_64 random{options.seed};
  realistic_plan plan;
  for (std::size_t i = 0; i < options.endpoints; ++i) {
    const auto kind = kind_of_endpoint(options, i);
    require_option(!has_outage(kind)
                       || options.outage <= options.duration * 4 / 5,
                   "--outage (default 20s) must be at most 80 % of --duration");
    plan.receivers.push_back(draw_profile(options, kind, random));
  }
  const auto loads = split_load(options, plan.receivers);
  for (std::size_t i = 0; i < loads.size(); ++i)
    plan.receivers[i].load = loads[i];
  std::discrete_distribution<std::size_t> pick(loads.begin(), loads.end());
  plan.endpoint_of.resize(static_cast<std::size_t>(events));
  for (auto& endpoint : plan.endpoint_of)
    endpoint = pick(random);
  plan_large_events(options, plan);
  return plan;
}

} // namespace postrider::app
