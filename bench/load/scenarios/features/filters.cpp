#include "bench/load/rounds.hpp"
#include "bench/load/scenarios/features/features.hpp"
#include "bench/load/scenarios/ingest_phase.hpp"

#include <fmt/format.h>

#include <array>
#include <utility>

namespace postrider::app {

namespace {

struct subscribers {
  const char* name;
  std::size_t endpoints;
  std::size_t matching;
  bool filtered;
};

// Each variant with filters follows the one with as many deliveries.
constexpr std::array<subscribers, 4> variants{
    {{"10 endpoints", 10, 10, false},
     {"10 filters, all match", 10, 10, true},
     {"1 endpoint", 1, 1, false},
     {"10 filters, 1 matches", 10, 1, true}}};

load_target target_of_variant(std::size_t index) {
  return {bench_stage::tenant, fmt::format("bench.variant.{}", index)};
}

} // namespace

void set_up(const filters_options&, stage_options& stage) {
  for (std::size_t index = 0; index < variants.size(); ++index) {
    const auto& variant = variants.at(index);
    for (std::size_t i = 0; i < variant.endpoints; ++i) {
      endpoint_group group{.type = target_of_variant(index).type};
      if (variant.filtered)
        group.fields.filter = fmt::format(
            R"({{"payload":{{"order":{{"currency":["X{}","{}"],)"
            R"("lines":{{"quantity":[{{"numeric":[">",1]}}]}}}}}}}})",
            i, i < variant.matching ? "EUR" : "USD");
      stage.groups.push_back(std::move(group));
    }
  }
}

bench_report bench_filters(bench_stage& stage, const filters_options& options) {
  auto report = stage.start_report("filters");
  report.settings.emplace_back("events", std::to_string(options.events));
  report.settings.emplace_back("rounds", std::to_string(options.rounds));
  start_without_leases(stage);
  std::uint64_t number = 0;
  const auto measure = [&](producer_way way, std::size_t index) {
    stage.database().keep_leases();
    stage.settle();
    load_options how;
    how.targets = {target_of_variant(index)};
    auto phase = measure_ingest(stage, options, way, how, number, report);
    phase.name += fmt::format(", {}", variants.at(index).name);
    const auto expected = options.events * variants.at(index).matching;
    const auto stored = stage.database().open(stage.endpoint_ids());
    if (std::cmp_not_equal(stored, expected))
      report.faults.push_back(fmt::format("{}: {} deliveries instead of {}",
                                          phase.name, stored, expected));
    stage.database().forget(stage.endpoint_ids());
    return phase;
  };
  for (const auto way : options.ways)
    for (std::size_t base = 0; base < variants.size(); base += 2) {
      std::vector<bench_phase> plain;
      std::vector<bench_phase> filtered;
      for (std::size_t round = 0; round < options.rounds; ++round) {
        plain.push_back(measure(way, base));
        filtered.push_back(measure(way, base + 1));
      }
      report.phases.push_back(median_round(plain));
      compare_rates(median_round(filtered), median_round(plain),
                    options.least_share, report, base == 0);
    }
  return report;
}

} // namespace postrider::app
