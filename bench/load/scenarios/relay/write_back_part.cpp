#include "bench/load/process_usage.hpp"
#include "bench/load/scenarios/relay/relay_run.hpp"

#include <fmt/format.h>

namespace postrider::app {

namespace {

constexpr const char* paused_event_type = "bench.paused";
constexpr const char* copying_phase = "to a paused endpoint, ";
constexpr const char* passing_phase = "past that backlog, ";

/// Each batch is followed by a row for the receiver, which shows the progress.
/// Returns the number of those.
std::uint64_t write_paused_rows(relay_run& run) {
  auto all = run.events_of(run.options.waiting, run.options.streams,
                           run.options.waiting);
  all.type = paused_event_type;
  std::uint64_t markers = 0;
  run.outbox.create_table();
  run.write_batches(all, 10'000, [&](const relay_run::events& batch) {
    run.outbox.insert(relay_run::layout::relay, batch);
    run.outbox.insert(relay_run::layout::relay, run.events_of(1, 1, markers++));
  });
  run.outbox.vacuum();
  run.stage.settle();
  return markers;
}

/// Returns the node's peak memory in MB.
double measure_marking(relay_run& run, const relay_source& source) {
  auto& stage = run.stage;
  const auto& options = run.options;
  stage.add_endpoints({{.tenant = source.tenant, .type = paused_event_type}});
  store::bench_rows{stage.database_url()}.pause(stage.endpoint_ids().back());
  stage.add_endpoints({relay_http_endpoint(source.tenant)});
  const auto markers = write_paused_rows(run);
  run.start_node(source);
  const auto before = stage.receiver().totals().arrived;
  const auto wait_until_marked = [&](std::uint64_t total) {
    run.wait_for(
        source.mark_when, total,
        [&] { return stage.receiver().totals().arrived - before; },
        [&] { return run.outbox.newest_pending_type() != relay_event_type; });
  };
  run.record(run.measure(copying_phase + source.mark_when, {}, [&] {
    stage.node().go();
    wait_until_marked(markers);
    return options.waiting;
  }));
  run.outbox.vacuum();
  stage.settle();
  run.record(run.measure(passing_phase + source.mark_when, {}, [&] {
    run.write_batches(run.events_of(options.events, options.streams, markers),
                      100, [&](const relay_run::events& batch) {
                        run.outbox.insert(relay_run::layout::relay, batch);
                      });
    wait_until_marked(markers + options.events);
    return options.events;
  }));
  const auto bytes = peak_memory(stage.node().pid());
  stage.stop_node();
  stage.database().forget(std::span{stage.endpoint_ids()}.last(2));
  return static_cast<double>(bytes) / 1e6;
}

} // namespace

void measure_write_back(relay_run& run) {
  measure_marking(run, {.tenant = "bench-2"});
  const auto megabytes =
      measure_marking(run, {.tenant = "bench-3", .mark_when = "delivered"});
  for (const std::string phase : {copying_phase, passing_phase})
    run.compare(phase + "delivered", phase + "published",
                run.options.min_share / 100);
  run.report.verdicts.push_back(
      {fmt::format("node memory < {:g} MB", run.options.max_memory),
       passing_phase + std::string{"delivered"}, megabytes,
       megabytes < run.options.max_memory});
}

} // namespace postrider::app
