#include "bench/load/process_usage.hpp"
#include "bench/load/scenarios/relay/relay_run.hpp"

#include <fmt/format.h>

#include <chrono>

namespace postrider::app {

namespace {

using namespace std::chrono_literals;

/// Large, so that a reader which buffered whole transactions would show.
constexpr std::uint64_t memory_rows_per_transaction = 50'000;

void watch_memory(relay_run& run, const std::string& name,
                  const relay_source& source) {
  auto& stage = run.stage;
  const auto& options = run.options;
  stage.add_endpoints({relay_http_endpoint(source.tenant)});
  run.start_node(source);
  const auto before = stage.receiver().totals().arrived;
  const auto arrived = [&] {
    return stage.receiver().totals().arrived - before;
  };
  auto phase = run.measure(name, {}, [&] {
    stage.node().go();
    // A source that reads nothing must not pass.
    run.wait_for(name, 1, arrived, [] { return true; });
    const auto end = std::chrono::steady_clock::now() + options.watch;
    while (std::chrono::steady_clock::now() < end
           && arrived() < options.waiting)
      stage.pause(20ms);
    return arrived();
  });
  const auto megabytes =
      static_cast<double>(peak_memory(stage.node().pid())) / 1e6;
  stage.stop_node();
  stage.database().forget(std::span{stage.endpoint_ids()}.last(1));
  phase.facts = {{"waiting", options.waiting}};
  run.record(phase);
  run.report.verdicts.push_back(
      {fmt::format("node memory < {:g} MB", options.max_memory), name,
       megabytes, megabytes < options.max_memory});
}

} // namespace

void measure_memory(relay_run& run) {
  run.outbox.create_table();
  run.outbox.create_slot("bench");
  run.fill(relay_run::layout::relay,
           run.events_of(run.options.waiting, run.options.streams),
           memory_rows_per_transaction);
  // Only the last source marks rows, so all three find the same backlog. Each
  // has its own tenant, or the rows' ids would be duplicates.
  watch_memory(run, "memory, replication", {"bench-2", "bench", "keep"});
  watch_memory(run, "memory, replication's initial copy",
               {"bench-3", "new_slot", "keep"});
  watch_memory(run, "memory, polling", {"bench-4"});
}

} // namespace postrider::app
