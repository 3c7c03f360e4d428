#include "bench/load/producer/payload.hpp"
#include "bench/load/producer/steady_load.hpp"
#include "bench/load/scenarios/backlog.hpp"
#include "bench/load/scenarios/scenarios.hpp"
#include "store/catalog/nodes.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <list>
#include <map>
#include <numeric>
#include <optional>
#include <random>
#include <span>

namespace postrider::app {

namespace {

using namespace std::chrono_literals;

constexpr std::chrono::milliseconds response_interval{100};
constexpr double least_scaling = 0.8;
constexpr double most_imbalance = 1.3;

class scaling_run {
public:
  scaling_run(bench_stage& stage, const nodes_options& options)
      : stage_{stage}, options_{options}, report_{stage.start_report("nodes")} {
    report_.settings.emplace_back("nodes", std::to_string(options.nodes));
    report_.settings.emplace_back("slots", std::to_string(options.slots));
    report_.settings.emplace_back("tenants", std::to_string(options.tenants));
    draw_zipf_traffic();
  }

  bench_report run() {
    std::vector<std::size_t> sizes;
    for (std::size_t nodes = 2; nodes < options_.nodes; nodes *= 2)
      sizes.push_back(nodes);
    sizes.push_back(options_.nodes);
    const double alone = drain_with(1);
    for (const auto nodes : sizes)
      judge_scaling(nodes, drain_with(nodes) / std::max(alone, 1e-9));
    for (const auto nodes : sizes)
      balance_with(nodes);
    bench_stage::tallies tallies;
    for (const auto& load : loads_)
      tallies.push_back(&load.tally());
    bench_phase whole;
    whole.name = "all";
    stage_.judge(accepted_, report_, whole, tallies);
    stage_.judge_attempts(report_, whole);
    auto& facts = report_.phases.back().facts;
    facts.insert(facts.end(), whole.facts.begin(), whole.facts.end());
    return std::move(report_);
  }

private:
  /// The tenant of rank k gets 1/k of the first one's events.
  void draw_zipf_traffic() {
    const auto targets = stage_.targets(options_.endpoints);
    std::vector<std::size_t> ranks(targets.size());
    std::iota(ranks.begin(), ranks.end(), 1);
    std::mt19937_64 random{stage_.options().seed};
    std::shuffle(ranks.begin(), ranks.end(), random);
    for (std::size_t i = 0; i < targets.size(); ++i) {
      weights_.push_back(2 * targets.size() / ranks[i]);
      zipf_targets_.insert(zipf_targets_.end(), weights_.back(), targets[i]);
    }
    std::shuffle(zipf_targets_.begin(), zipf_targets_.end(), random);
  }

  /// Returns the deliveries per second.
  double drain_with(std::size_t nodes) {
    const auto rounds =
        static_cast<std::uint64_t>(options_.duration / response_interval);
    // No node may run out of work while it is measured.
    const auto events = 2 * (rounds + 1) * options_.slots * nodes;
    stage_.start_at_work(nodes);
    stage_.receiver().hold();
    write_backlog(stage_, stage_.targets(0, options_.endpoints), numbered_,
                  events);
    numbered_ += events;
    accepted_ += events;
    stage_.pause(500ms);

    bench_phase phase;
    phase.name = fmt::format("{} node{}", nodes, nodes == 1 ? "" : "s");
    const auto before = stage_.arrivals().unique;
    auto meter = stage_.start_meter();
    const auto began = monotonic_now();
    for (std::uint64_t round = 0; round < rounds; ++round) {
      stage_.receiver().answer_held();
      stage_.pause(response_interval);
    }
    phase.count = stage_.arrivals().unique - before;
    phase.used = meter.stop(static_cast<double>(monotonic_now() - began) / 1e6);
    stage_.receiver().release();
    stage_.wait_until_delivered(accepted_, phase.name);
    stage_.stop_node();
    return report_.phases.emplace_back(std::move(phase)).rate();
  }

  void judge_scaling(std::size_t nodes, double ratio) {
    auto& phase = report_.phases.back();
    phase.facts.emplace_back("percent_of_one_node", std::lround(100 * ratio));
    const double least = least_scaling * static_cast<double>(nodes);
    report_.verdicts.push_back(
        {fmt::format("at least {:.1f} times one node's rate", least),
         phase.name, ratio, ratio >= least});
  }

  void balance_with(std::size_t nodes) {
    stage_.start_at_work(nodes);
    auto& load = loads_.emplace_back(
        stage_, steady_options{.targets = zipf_targets_,
                               .first = numbered_,
                               .rate = options_.rate,
                               .sql = true,
                               .duration = options_.duration,
                               .warm_up = options_.warm_up,
                               .connections = 4});
    numbered_ += load.planned();
    const auto at_start = stage_.database().moves_of_partitions();
    const auto unbalanced = busiest_shares().first;
    std::optional<std::int64_t> when_warm;
    auto phase = measure_steady(
        stage_, fmt::format("Zipf, {} nodes", nodes), load, report_, [&] {
          if (!when_warm)
            when_warm = stage_.database().moves_of_partitions();
          return true;
        });
    const auto at_end = stage_.database().moves_of_partitions();
    const auto moves = at_end - when_warm.value_or(at_start);
    const auto [node_share, partition_share] = busiest_shares();
    const auto reported_share = busiest_reported_share();
    accepted_ += load.tally().counts().accepted;
    stage_.wait_until_delivered(accepted_, phase.name);
    stage_.stop_node();

    const auto count = static_cast<double>(nodes);
    const auto note = [&](const char* name, double share) {
      phase.facts.emplace_back(name, std::lround(100 * share * count));
    };
    note("busiest_percent_of_mean_at_start", unbalanced);
    note("busiest_percent_of_mean", node_share);
    note("busiest_reported_percent_of_mean", reported_share);
    note("heaviest_partition_percent_of_mean", partition_share);
    phase.facts.emplace_back("moves_to_balance", at_end - at_start - moves);
    const double most = std::max(most_imbalance, partition_share * count);
    const double busiest = std::max(node_share, reported_share) * count;
    report_.verdicts.push_back(
        {fmt::format("busiest node within {:.2f} times the mean", most),
         phase.name, busiest, busiest <= most});
    report_.verdicts.push_back({"no partition moves once balanced", phase.name,
                                static_cast<double>(moves), moves == 0});
    report_.phases.push_back(std::move(phase));
  }

  /// The largest part of the Zipf traffic that goes to one node, and to one
  /// partition.
  std::pair<double, double> busiest_shares() {
    std::map<std::string, std::size_t> nodes;
    std::map<int, std::size_t> partitions;
    std::size_t node = 0;
    std::size_t partition = 0;
    auto weight = weights_.begin();
    for (const auto& one : stage_.database().placements(
             std::span{stage_.endpoint_ids()}.subspan(options_.endpoints))) {
      node = std::max(node, nodes[one.owner] += *weight);
      partition = std::max(partition, partitions[one.partition] += *weight);
      ++weight;
    }
    const auto all = static_cast<double>(zipf_targets_.size());
    return {static_cast<double>(node) / all,
            static_cast<double>(partition) / all};
  }

  /// The busiest node's part of the loads that the nodes report.
  double busiest_reported_share() const {
    store::catalog catalog{stage_.database_url()};
    double busiest = 0;
    double all = 0;
    for (const auto& node : store::list_nodes(catalog)) {
      busiest = std::max(busiest, node.load);
      all += node.load;
    }
    return all > 0 ? busiest / all : 0;
  }

  bench_stage& stage_;
  const nodes_options& options_;
  bench_report report_;
  std::vector<std::size_t> weights_; ///< by tenant
  load_targets zipf_targets_;        ///< each as often as its weight
  std::list<steady_load> loads_;
  std::uint64_t numbered_ = 0; ///< events
  std::uint64_t accepted_ = 0;
};

} // namespace

bench_report bench_scaling(bench_stage& stage, const nodes_options& options) {
  return scaling_run{stage, options}.run();
}

} // namespace postrider::app
