#include "core/supervision/load_balancer.hpp"

#include <algorithm>
#include <cmath>
#include <functional>
#include <span>

namespace postrider {

namespace {

constexpr double begins_above_mean = 1.25;
constexpr double begins_above_new_mean = 1.15;
constexpr std::chrono::seconds new_for{30};
constexpr double ends_below_mean = 1.1;
constexpr double above_heaviest = 1.03;
constexpr std::chrono::seconds uneven_for{5};
constexpr std::chrono::seconds balances_for{20};
constexpr double least_excess = 2;

double excess_of(const node_load& node, double mean) {
  return node.total - std::max(mean, node.heaviest);
}

bool is_overloaded(const node_load& node, double mean, double ratio) {
  // Three standard deviations of the average, if attempts arrive at random.
  const double noise =
      3 * std::sqrt(mean / (2 * load_average::time_constant.count()));
  return node.total > std::max(ratio * mean, above_heaviest * node.heaviest)
         && excess_of(node, mean) > std::max(least_excess, noise);
}

/// `movable` is sorted by falling load.
std::vector<partition_move> plan_moves(double total,
                                       std::span<const partition_load> movable,
                                       std::vector<node_load> others,
                                       double mean) {
  std::vector<partition_move> moves;
  for (const auto& [partition, load] : movable) {
    auto& to = *std::ranges::min_element(others, {}, &node_load::total);
    const bool gets_closer = total - load / 2 > mean;
    if (load <= 0 || !gets_closer || to.total + load > ends_below_mean * mean)
      continue;
    moves.push_back({partition, to.node});
    total -= load;
    to.total += load;
  }
  if (!moves.empty())
    return moves;
  // None fits anywhere. A node with smaller partitions can take one, and pass
  // those on.
  const auto& to = *std::ranges::min_element(others, {}, &node_load::heaviest);
  for (const auto& [partition, load] : movable)
    if (load > to.heaviest && to.heaviest + load < 0.9 * total)
      return {{partition, to.node}};
  return {};
}

} // namespace

void load_average::add(std::uint64_t attempts, time_point now) {
  using seconds = std::chrono::duration<double>;
  const seconds window = time_constant;
  const double kept = std::exp(-(seconds{now - at_} / window));
  // On average, the attempts are half as old as the interval is long.
  value_ = value_ * kept
           + static_cast<double>(attempts) * std::sqrt(kept) / window.count();
  if (value_ < 1e-3)
    value_ = 0;
  at_ = now;
}

std::vector<partition_move> load_balancer::step(const node_load& self,
                                                std::vector<partition_load> own,
                                                std::vector<node_load> others,
                                                time_point now) {
  double sum = self.total;
  for (const auto& other : others)
    sum += other.total;
  const double mean = sum / static_cast<double>(others.size() + 1);
  if (mean > 1.5 * known_mean_ || mean < known_mean_ / 1.5) {
    known_mean_ = mean;
    new_until_ = now + new_for;
  }
  const auto is_uneven = [&](const node_load& node) {
    return is_overloaded(node, mean,
                         now < new_until_ ? begins_above_new_mean
                                          : begins_above_mean);
  };
  if (!is_uneven(self) && std::ranges::none_of(others, is_uneven))
    uneven_since_.reset();
  else if (!uneven_since_)
    uneven_since_ = now;
  else if (now >= *uneven_since_ + uneven_for)
    balancing_until_ = now + balances_for;
  expects_partitions_ =
      self.total < mean && (uneven_since_ || now < balancing_until_);

  const auto goes_first = [&](const node_load& other) {
    return is_overloaded(other, mean, ends_below_mean)
           && excess_of(other, mean) > excess_of(self, mean);
  };
  if (now >= balancing_until_ || now < paused_until_ || own.empty()
      || !is_overloaded(self, mean, ends_below_mean)
      || std::ranges::any_of(others, goes_first))
    return {};
  std::ranges::sort(own, std::greater{}, &partition_load::load);
  // The busiest partition has the most to lose from the pause of a move.
  return plan_moves(self.total, std::span{own}.subspan(1), std::move(others),
                    mean);
}

} // namespace postrider
