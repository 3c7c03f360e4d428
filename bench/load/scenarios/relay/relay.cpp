#include "bench/load/scenarios/relay/relay.hpp"

#include "bench/load/scenarios/relay/programs.hpp"
#include "bench/load/scenarios/relay/relay_run.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <stdexcept>

namespace postrider::app {

namespace {

bool has_part(const relay_options& options, const char* part) {
  return std::ranges::count(options.parts, part) > 0;
}

} // namespace

void set_up(const relay_options& options, stage_options& stage) {
  if (has_part(options, "rabbitmq"))
    find_rabbitmq(options.rabbitmq_folder);
  if (!options.peers_folder.empty())
    if (const auto peers = find_peers(options.peers_folder);
        !peers.problem.empty())
      throw std::runtime_error{"--peers: " + peers.problem};
  stage.groups = {relay_http_endpoint(bench_stage::tenant)};
  stage.streams = options.streams;
  stage.wal_level = "logical";
}

bench_report bench_relay(bench_stage& stage, const relay_options& options) {
  relay_run run{stage, options};
  auto& settings = run.report.settings;
  const auto record = [&](const char* name, const auto& value) {
    settings.emplace_back(name, fmt::format("{}", value));
  };
  record("streams", options.streams);
  record("events", options.events);
  record("serial_events", options.serial_events);
  record("peer_events", options.peer_events);
  record("waiting", options.waiting);
  record("rounds", options.rounds);
  // The sources come first: their check covers every endpoint of the stage.
  if (has_part(options, "sources"))
    measure_sources(run);
  if (has_part(options, "rabbitmq"))
    measure_rabbitmq(run);
  if (has_part(options, "memory"))
    measure_memory(run);
  if (has_part(options, "write-back"))
    measure_write_back(run);
  run.outbox.clear();
  return run.report;
}

} // namespace postrider::app
