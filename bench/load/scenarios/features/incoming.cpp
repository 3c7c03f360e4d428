#include "bench/load/rounds.hpp"
#include "bench/load/scenarios/features/features.hpp"
#include "bench/load/scenarios/ingest_phase.hpp"

#include <fmt/format.h>

#include <utility>

namespace postrider::app {

void set_up(const incoming_options&, stage_options& stage) {
  stage.groups = {{.type = "push"}};
}

bench_report bench_incoming(bench_stage& stage,
                            const incoming_options& options) {
  auto report = stage.start_report("incoming");
  report.settings.emplace_back("events", std::to_string(options.events));
  report.settings.emplace_back("rounds", std::to_string(options.rounds));
  start_without_leases(stage);
  const auto secret = stage.signing_keys().front().text();
  api_client api{stage.node().api_url(), stage.api_key()};
  const auto created = api.call(
      "PUT", "/v1/sources/bench",
      fmt::format(R"({{"tenant":"{}","provider":"github","secret":"{}"}})",
                  bench_stage::tenant, secret));
  if (created.status / 100 != 2)
    throw std::runtime_error{"cannot create the source: " + created.body};
  std::uint64_t number = 0;
  std::vector<bench_phase> published;
  std::vector<bench_phase> incoming;
  for (std::size_t round = 0; round < options.rounds; ++round)
    for (auto* rounds : {&published, &incoming}) {
      stage.database().keep_leases();
      stage.settle();
      load_options how;
      how.targets = stage.targets();
      how.github_secret = rounds == &incoming ? secret : "";
      auto phase = measure_ingest(stage, options, producer_way::http, how,
                                  number, report);
      phase.name = rounds == &incoming ? "incoming webhooks" : "events";
      const auto stored = stage.database().open(stage.endpoint_ids());
      if (std::cmp_not_equal(stored, options.events))
        report.faults.push_back(fmt::format(
            "{}: {} of {} were stored", phase.name, stored, options.events));
      stage.database().forget(stage.endpoint_ids());
      rounds->push_back(std::move(phase));
    }
  api.call("DELETE", "/v1/sources/bench");
  report.phases.push_back(median_round(published));
  compare_rates(median_round(incoming), median_round(published),
                options.least_share, report);
  return report;
}

} // namespace postrider::app
