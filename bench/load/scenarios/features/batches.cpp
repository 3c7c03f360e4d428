#include "bench/load/producer/payload.hpp"
#include "bench/load/rounds.hpp"
#include "bench/load/scenarios/backlog.hpp"
#include "bench/load/scenarios/features/features.hpp"
#include "core/batch_limits.hpp"
#include "net/http_server.hpp"
#include "node/process/delay_line.hpp"

#include <fmt/format.h>

#include <atomic>

namespace postrider::app {

namespace {

using namespace std::chrono_literals;

/// Responds after a delay, and checks that events arrive as 0, 1, 2 and so on.
class delayed_receiver {
public:
  explicit delayed_receiver(std::chrono::milliseconds latency)
      : server_{limits(), [this, latency](const net::server_request& request,
                                          const auto& respond) {
                  count(request.body);
                  delays_.run_after(latency, [respond] {
                    respond(net::server_response{204, {}, {}});
                  });
                }} {
    server_.start();
  }
  ~delayed_receiver() { server_.stop(0ms); }
  delayed_receiver(const delayed_receiver&) = delete;
  delayed_receiver& operator=(const delayed_receiver&) = delete;

  std::string url() const {
    return fmt::format("http://127.0.0.1:{}/", server_.port());
  }
  std::uint64_t requests() const { return requests_; }
  std::uint64_t events() const { return events_; }
  std::uint64_t misplaced() const { return misplaced_; }

private:
  static net::http_server_options limits() {
    net::http_server_options out;
    out.body_limit = batch_limits::max_bytes_limit;
    return out;
  }

  void count(std::string_view body) {
    ++requests_;
    for (auto at = body.find(start_); at != std::string_view::npos;
         at = body.find(start_, at + 1)) {
      const auto mark = read_payload(body.substr(at));
      const auto expected = events_++;
      if (!mark || mark->number != expected)
        ++misplaced_;
    }
  }

  std::string start_ =
      payload_maker{payload_maker::smallest}.taken_apart().before_number;
  std::atomic<std::uint64_t> requests_{0};
  std::atomic<std::uint64_t> events_{0};
  std::atomic<std::uint64_t> misplaced_{0};
  net::http_server server_;
  delay_line delays_; ///< destroyed before the server it responds through
};

bench_phase drain_stream(bench_stage& stage, const batches_options& options,
                         const std::string& ordering, bool batched,
                         bench_report& report) {
  const delayed_receiver receiver{options.latency};
  endpoint_group group{.url = receiver.url()};
  group.fields.ordering = ordering;
  if (batched)
    group.fields.batch = format_batch({.max_events = options.max_events});
  stage.add_endpoints({group});
  const auto events = options.requests * (batched ? options.max_events : 1);
  write_backlog(stage, {stage.targets().back()}, 0, events);
  stage.start_node();
  stage.settle();
  bench_phase phase;
  phase.name = ordering + (batched ? ", batches" : ", single requests");
  auto meter = stage.start_meter();
  const auto began = monotonic_now();
  stage.node().go();
  // As long as it would take without batches, and half a minute more.
  const auto deadline =
      began + 30'000'000
      + static_cast<std::int64_t>(events) * options.latency.count() * 1000;
  while (monotonic_now() < deadline
         && (receiver.events() < events
             || stage.database().anything_open(stage.endpoint_ids())))
    stage.pause(5ms);
  phase.used = meter.stop(static_cast<double>(monotonic_now() - began) / 1e6);
  stage.stop_node();
  phase.count = receiver.events();
  phase.facts = {{"requests", receiver.requests()}};
  if (phase.count != events || receiver.misplaced() != 0)
    report.faults.push_back(
        fmt::format("{}: {} of {} events arrived, {} out of order", phase.name,
                    phase.count, events, receiver.misplaced()));
  return phase;
}

} // namespace

void set_up(const batches_options&, stage_options& stage) {
  stage.endpoints = 1;
}

bench_report bench_batches(bench_stage& stage, const batches_options& options) {
  auto report = stage.start_report("batches");
  report.settings.emplace_back("max_events",
                               std::to_string(options.max_events));
  report.settings.emplace_back("latency_ms",
                               std::to_string(options.latency.count()));
  for (const auto* ordering : {"fifo", "strict"}) {
    const auto single = drain_stream(stage, options, ordering, false, report);
    report.phases.push_back(single);
    compare_rates(drain_stream(stage, options, ordering, true, report), single,
                  100 * options.least_speedup, report);
  }
  return report;
}

} // namespace postrider::app
