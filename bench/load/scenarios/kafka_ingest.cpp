#include "bench/load/scenarios/kafka_ingest.hpp"

#include "bench/load/producer/payload.hpp"
#include "bench/load/scenarios/ingest_phase.hpp"
#include "core/crypto/base64.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <fstream>

namespace postrider::app {

namespace {

/// The key is the type, so each endpoint's events share a partition.
void fill_topic(bench_stage& stage, const ingest_options& options,
                const std::string& topic, std::uint64_t first) {
  const auto path = stage.folder() / "records";
  const auto targets = stage.targets();
  const payload_maker payloads{stage.options().payload};
  std::ofstream file{path};
  for (auto number = first; number < first + options.events; ++number)
    file << targets[number % targets.size()].type << '|'
         << payloads.make({number, monotonic_now()}) << '\n';
  file.close();
  const auto result =
      run({.arguments = {"/usr/bin/env", "kcat", "-P", "-b", options.kafka,
                         "-t", topic, "-K|", "-Xenable.idempotence=true",
                         "-Xmessage.timeout.ms=60000", "-l",
                         std::filesystem::absolute(path).string()}});
  std::filesystem::remove(path);
  if (!file || result.status != 0)
    throw std::runtime_error{
        fmt::format("kcat could not fill the topic: {:.500}", result.output)};
}

/// Returns the newest delivery id once that has reached `id`.
std::int64_t await_delivery_id(bench_stage& stage, std::int64_t id) {
  using namespace std::chrono_literals;
  std::int64_t newest = 0;
  auto moved = std::chrono::steady_clock::now();
  while (newest < id) {
    stage.pause(10ms);
    const auto now = std::chrono::steady_clock::now();
    const auto before = std::exchange(newest, stage.database().last_delivery());
    if (newest != before)
      moved = now;
    else if (now - moved > 60s)
      throw std::runtime_error{"the Kafka source has stalled: "
                               + stage.node().last_words()};
  }
  return newest;
}

} // namespace

void measure_kafka_ingest(bench_stage& stage, const ingest_options& options,
                          std::uint64_t first, bench_report& report) {
  constexpr double min_ratio = 0.7;
  const auto topic = "postrider-bench-" + encode_hex(random_bytes(4));
  stage.stop_node();
  fill_topic(stage, options, topic, first);
  stage.start_node(fmt::format(R"([[source]]
name = "bench"
kind = "kafka"
url = "kafka://{}/{}"
tenant = "{}"
type = "property:key"
)",
                               options.kafka, topic, bench_stage::tenant));
  stage.database().keep_leases();
  stage.settle();
  const auto before = stage.database().last_delivery();
  const auto last = before + static_cast<std::int64_t>(options.events);
  stage.node().go();
  bench_phase phase;
  phase.name = "kafka";
  phase.unit = "events";
  // Leaves out the node's start, as the other phases do.
  phase.count =
      static_cast<std::uint64_t>(last - await_delivery_id(stage, before + 1));
  auto meter = stage.start_meter();
  const auto began = monotonic_now();
  await_delivery_id(stage, last);
  phase.used = meter.stop(static_cast<double>(monotonic_now() - began) / 1e6);
  // Ids are drawn before the commit, which an orderly stop waits for.
  stage.stop_node();
  start_without_leases(stage);
  const auto http =
      std::ranges::find(report.phases, "http batch", &bench_phase::name);
  if (http != report.phases.end()) {
    const auto ratio = phase.rate() / std::max(http->rate(), 1e-9);
    report.verdicts.push_back(
        {fmt::format("rate >= {} x http batch", min_ratio), phase.name, ratio,
         ratio >= min_ratio, true});
  }
  report.phases.push_back(std::move(phase));
}

} // namespace postrider::app
