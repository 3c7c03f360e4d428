#include "bench/load/scenarios/relay/programs.hpp"
#include "bench/load/scenarios/relay/relay_run.hpp"
#include "node/embedded/cluster_files.hpp"

#include <fmt/format.h>

#include <array>
#include <stdexcept>

namespace postrider::app {

namespace {

struct source_method {
  const char* name;
  const char* slot;       ///< empty: polling
  const char* peer_queue; ///< a module of bench/peers/queues

  std::string phase() const { return fmt::format("{} to HTTP", name); }
  std::string peer_phase() const {
    return fmt::format("pg-transactional-outbox, {}", name);
  }
};

constexpr std::array<source_method, 2> source_methods{
    {{"polling", "", "outbox"},
     {"replication", "bench", "outbox-replication"}}};

/// `written` events went to the stage's receiver before.
void measure_source(relay_run& run, const source_method& method,
                    std::uint64_t written) {
  auto& stage = run.stage;
  const auto events = run.options.events;
  const relay_source source{bench_stage::tenant, method.slot};
  run.outbox.create_table();
  if (!source.slot.empty())
    run.outbox.create_slot(source.slot);
  run.fill(relay_run::layout::relay,
           run.events_of(events, run.options.streams, written));
  run.start_node(source);
  const auto before = stage.receiver().totals().unique;
  auto phase = run.measure(method.phase(), {}, [&] {
    stage.node().go();
    return run.wait_for(
        method.phase(), events,
        [&] { return stage.receiver().totals().unique - before; },
        [&] { return !run.anything_pending(); });
  });
  stage.stop_node();
  stage.judge(written + events, run.report, phase);
  phase.facts.clear(); // they would include the earlier phases
  run.record(phase);
}

void measure_peer(relay_run& run, const source_method& method,
                  const peer_programs& programs) {
  const auto name = method.peer_phase();
  const auto events = run.options.peer_events;
  const auto log = run.stage.folder() / "peer.log";
  receiver_handle receiver{{}, log.string()};
  run.outbox.clear();
  child peer{
      {.arguments = {"/usr/bin/env", "PEERS_PGURL=" + run.outbox.url(),
                     "PEERS_HOOKURL=" + receiver.url(0), programs.node.string(),
                     programs.script.string(), method.peer_queue},
       .log = log.string(),
       .piped = true}};
  const auto failure = [&] {
    return std::runtime_error{fmt::format("{} exited; last log lines:\n{}",
                                          name, last_lines(log, 20))};
  };
  if (peer.read_line() != "ready")
    throw failure();
  run.fill(relay_run::layout::peer, run.events_of(events, run.options.streams));
  const auto arrived = [&] {
    if (peer.status())
      throw failure();
    return receiver.totals().unique;
  };
  // The peer can leave a few rows until their lock expires, which would
  // dominate a short run. So it is stopped at 95 %.
  auto phase = run.measure(
      name, {{"peer", peer.pid()}, {"receiver", receiver.pid()}}, [&] {
        peer.write("go\n");
        return run.wait_for(name, events - events / 20, arrived,
                            [] { return true; });
      });
  phase.facts = {{"duplicates", receiver.totals().duplicates}};
  run.record(phase);
}

} // namespace

void measure_sources(relay_run& run) {
  const auto peers = find_peers(run.options.peers_folder);
  const bool with_peer = peers.problem.empty();
  if (!with_peer)
    run.report.skipped.push_back("the comparison with pg-transactional-outbox: "
                                 + peers.problem);
  std::uint64_t written = 0;
  for (std::size_t round = 0; round < run.options.rounds; ++round)
    for (const auto& method : source_methods) {
      measure_source(run, method, written);
      written += run.options.events;
      if (with_peer)
        measure_peer(run, method, peers);
    }
  if (with_peer)
    for (const auto& method : source_methods)
      run.compare(method.phase(), method.peer_phase(), run.options.min_speedup);
}

} // namespace postrider::app
