#include "bench/load/scenarios/noisy/noisy_trial.hpp"

#include "bench/load/process_usage.hpp"
#include "bench/load/scenarios/noisy/noisy_tenant.hpp"
#include "net/sink.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <atomic>
#include <optional>

namespace postrider::app {

namespace {

using namespace std::chrono_literals;

constexpr std::int64_t tolerated_p99 = 250'000; // µs
constexpr std::int64_t tolerated_factor = 10;
constexpr std::int64_t tolerated_mib = 512;
/// An event that is missing this long after the last response is an error, and
/// counts with this latency.
constexpr std::int64_t arrival_timeout = 5'000'000; // µs
/// A load ends early once its events and deliveries take about this much.
constexpr std::uint64_t disk_budget = std::uint64_t{4} << 30;
constexpr std::uint64_t delivery_bytes = 300;

/// Where a noisy tenant's endpoints lead: apart from the quiet tenants'.
class noisy_destination {
public:
  /// Makes the stage's nodes trust it.
  noisy_destination(noisy_receiver kind, nginx_options nginx,
                    const std::filesystem::path& folder, stage_options& stage)
      : sink_{"127.0.0.1", [this, kind](const net::sink_request& request) {
                ++requests_;
                bytes_ += request.body.size();
                return kind == noisy_receiver::hanging ? net::sink_answer::none
                                                       : net::sink_answer::done;
              }} {
    raise_file_limit();
    if (kind != noisy_receiver::closing_tls)
      return;
    nginx.modes = {nginx_mode::closing};
    nginx.directives =
        "ssl_verify_client optional_no_ca; ssl_session_tickets off;";
    nginx_.emplace(nginx, folder, 1);
    stage.settings.push_back("http.ca_file=" + nginx_->ca_file().string());
  }

  std::string url() const {
    return nginx_ ? nginx_->url(nginx_mode::closing, 0)
                  : fmt::format("http://127.0.0.1:{}/", sink_.port());
  }

  void add_facts(bench_phase& phase) {
    if (nginx_) {
      const auto& tls = nginx_->log().tls();
      phase.facts.emplace_back("noisy_full_handshakes",
                               tls.handshakes - tls.resumed);
    } else {
      phase.facts.emplace_back("noisy_deliveries", requests_);
      phase.facts.emplace_back("noisy_delivered_bytes", bytes_);
    }
  }

private:
  std::atomic<std::uint64_t> requests_{0};
  std::atomic<std::uint64_t> bytes_{0};
  net::sink sink_;
  std::optional<nginx_receiver> nginx_;
};

/// Runs the quiet tenants' traffic and counts their errors, over all phases.
class quiet_tenants {
public:
  quiet_tenants(bench_stage& stage, bool reads)
      : stage_{stage},
        portal_{reads ? portal_token(stage, stage.targets().front().tenant)
                      : ""} {}

  /// The last latency is that of arrivals. Ends early once `wanted` says no.
  bench_phase measure(const std::string& name, const neighbour_options& options,
                      bench_report& report,
                      const std::function<bool()>& wanted = {}) {
    request_loops reads;
    if (!portal_.empty())
      reads.start(stage_.node().api_url(), portal_,
                  {.path = "/v1/endpoints", .pause = 20ms});
    steady_load load{stage_, quiet_traffic(stage_, options, next_)};
    next_ += load.planned();
    auto phase = measure_steady(stage_, name, load, report, wanted);
    const auto published = load.tally().counts();
    accepted_ += published.accepted;
    const auto deadline = monotonic_now() + arrival_timeout;
    while (missing() > 0 && monotonic_now() < deadline)
      stage_.pause(20ms);
    const auto late = missing();
    add_latencies(stage_, load, phase);
    for (std::uint64_t i = 0; i < late; ++i)
      phase.latencies.back().second.add(arrival_timeout);
    phase.facts.emplace_back("missing", late);
    errors_ += published.refused + published.failed + late;
    if (!portal_.empty()) {
      // The read in flight may be the slowest.
      const auto answered = reads.counts().latencies.count();
      while (reads.counts().latencies.count() == answered)
        stage_.pause(20ms);
      const auto read = reads.counts();
      phase.latencies.emplace(phase.latencies.begin(), "read", read.latencies);
      phase.facts.emplace_back("failed_reads", read.failed);
      errors_ += read.failed;
    }
    return phase;
  }

  std::uint64_t errors() const { return errors_; }

private:
  std::uint64_t missing() {
    return accepted_ - std::min(accepted_, stage_.arrivals().unique);
  }

  bench_stage& stage_;
  std::string portal_;
  std::uint64_t next_ = 0;
  std::uint64_t accepted_ = 0;
  std::uint64_t errors_ = 0;
};

void add_noisy_facts(const loop_counts& counts, bench_phase& phase) {
  phase.facts.emplace_back("noisy_accepted", counts.accepted);
  for (const auto& [status, requests] : counts.statuses)
    phase.facts.emplace_back(status == 0
                                 ? "noisy_no_response"
                                 : fmt::format("noisy_status_{}", status),
                             requests);
  phase.facts.emplace_back("noisy_in_flight", counts.in_flight);
}

void judge_quiet_latencies(const bench_phase& alone, const bench_phase& beside,
                           bench_report& report) {
  for (std::size_t i = 0; i < beside.latencies.size(); ++i) {
    const auto& [what, times] = beside.latencies[i];
    if (what == "accepted") // a part of "arrived"
      continue;
    const auto bound =
        std::max(tolerated_p99,
                 tolerated_factor * alone.latencies[i].second.quantile(0.99));
    const auto p99 = times.quantile(0.99);
    report.verdicts.push_back({fmt::format("p99 {} < {} us", what, bound),
                               beside.name, static_cast<double>(p99),
                               times.count() > 0 && p99 < bound});
  }
}

/// Also updates the phase, since the load has gone on after its meter stopped.
void judge_peak_memory(const bench_stage& stage, bench_phase& phase,
                       bench_report& report) {
  std::int64_t mib = 0;
  auto part = phase.used.parts.begin(); // the nodes come first
  for (const auto* node : stage.nodes()) {
    part->memory = peak_memory(node->pid());
    mib = std::max(mib, part++->memory >> 20);
  }
  report.verdicts.push_back({fmt::format("node memory < {} MiB", tolerated_mib),
                             phase.name, static_cast<double>(mib),
                             mib < tolerated_mib});
}

} // namespace

void measure_noisy_load(const bench_stage& model, const std::string& name,
                        const neighbour_options& options,
                        bench_report& report) {
  const auto load = describe_load(name, options.sizes);
  auto setting = model.options();
  noisy_destination destination{load.receiver, options.nginx, model.folder(),
                                setting};
  bench_stage stage{setting};
  stage.start_at_work(load.nodes);
  quiet_tenants quiet{stage, load.quiet_reads};
  auto briefly = options;
  briefly.duration = std::min<std::chrono::milliseconds>(options.duration, 4s);
  const auto alone = quiet.measure(name + ": alone", briefly, report);

  std::vector<noisy_tenant> tenants;
  tenants.reserve(load.tenants);
  for (std::size_t i = 0; i < load.tenants; ++i)
    tenants.push_back(create_noisy_tenant(stage, bench_stage::crowd_tenant(i),
                                          load, destination.url()));
  stage.stop_node();
  stage.start_at_work(load.nodes);
  request_loops noise;
  for (auto request : load.requests) {
    if (load.skips_warm_up)
      request.delay = quiet_traffic(stage, options, 0).warm_up + 200ms;
    for (const auto* node : stage.nodes())
      for (const auto& tenant : tenants)
        noise.start(node->api_url(), tenant.tokens.at(load.sender), request);
  }
  const auto within_budget = [&] {
    const auto sent = noise.counts();
    if (sent.accepted_bytes + sent.accepted * load.endpoints * delivery_bytes
        < disk_budget)
      return true;
    noise.stop();
    return false;
  };
  auto beside =
      quiet.measure(name + ": beside", options, report, within_budget);

  beside.facts.emplace_back(
      "noisy_endpoints",
      stage.database().endpoints(bench_stage::tenants()).size()
          - stage.endpoint_ids().size());
  if (const auto bits = tenants.front().key_bits)
    beside.facts.emplace_back("noisy_key_bits", bits);
  add_noisy_facts(noise.counts(), beside);
  destination.add_facts(beside);
  report.verdicts.push_back({"no errors", beside.name,
                             static_cast<double>(quiet.errors()),
                             quiet.errors() == 0});
  judge_quiet_latencies(alone, beside, report);
  judge_peak_memory(stage, beside, report);
  report.phases.push_back(alone);
  report.phases.push_back(std::move(beside));
}

} // namespace postrider::app
