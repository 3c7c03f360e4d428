#include "actors/ingest/ingester.hpp"
#include "bench/microbench/actor_ends.hpp"
#include "bench/microbench/actor_stage.hpp"
#include "tests/actors/fakes.hpp"

#include <benchmark/benchmark.h>

namespace postrider {
namespace {

/// From so many calls that come together over the ingester and a store to
/// their answers.
void ingest_calls(benchmark::State& state) {
  bench::actor_stage stage;
  actors::ingester_options options;
  options.log = testing::no_log();
  options.counters = std::make_shared<actors::counters>();
  std::size_t left = 0;
  options.inbox->read_by(
      stage.keep(stage.system().spawn(bench::reader_end, &left)));
  stage.keep(actors::spawn_ingester(
      stage.system(), options,
      {stage.keep(stage.system().spawn(bench::event_sink))}));
  new_event event;
  event.tenant = "acme";
  event.type = "order.paid";
  event.payload = bench::payload();
  std::int64_t answered = 0;
  for (auto step : state) {
    for (std::int64_t i = 0; i < state.range(0); ++i)
      options.inbox->put(std::make_shared<actors::ingest_call>(
          std::vector{event},
          [&](auto, const auto& results) { answered += std::ssize(results); }));
    stage.run();
  }
  if (answered != state.iterations() * state.range(0))
    state.SkipWithError("some requests got no response");
  state.SetItemsProcessed(answered);
}
BENCHMARK(ingest_calls)->Arg(1)->Arg(64);

} // namespace
} // namespace postrider
