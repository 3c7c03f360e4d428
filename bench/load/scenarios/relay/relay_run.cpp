#include "bench/load/scenarios/relay/relay_run.hpp"

#include "bench/load/producer/payload.hpp"
#include "bench/load/report/progress.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <iterator>

namespace postrider::app {

using namespace std::chrono_literals;

endpoint_group relay_http_endpoint(const std::string& tenant) {
  endpoint_group endpoint{.tenant = tenant, .type = relay_event_type};
  endpoint.fields.ordering_key = "event";
  endpoint.fields.max_in_flight = 64;
  return endpoint;
}

relay_run::relay_run(bench_stage& on, const relay_options& given)
    : stage{on},
      options{given},
      outbox{on.database_url()},
      report{on.start_report("relay")} {}

relay_run::events relay_run::events_of(std::uint64_t count, std::size_t streams,
                                       std::uint64_t first) const {
  const auto parts = payload_maker{stage.options().payload}.taken_apart();
  return {first,
          count,
          streams,
          relay_event_type,
          {parts.before_number, parts.before_moment, parts.rest,
           parts.number_digits, parts.moment_digits}};
}

void relay_run::write_batches(const events& all, std::uint64_t size,
                              const std::function<void(const events&)>& write) {
  progress bar{"writing the backlog", all.count};
  auto batch = all;
  for (std::uint64_t done = 0; done < all.count; done += size) {
    batch.first = all.first + done;
    batch.count = std::min(size, all.count - done);
    write(batch);
    bar.show(done + batch.count);
    stage.pause(0ms);
  }
}

void relay_run::fill(layout columns, const events& all,
                     std::uint64_t per_transaction) {
  write_batches(all, per_transaction,
                [&](const events& batch) { outbox.insert(columns, batch); });
  outbox.vacuum();
  stage.settle();
}

void relay_run::start_node(const relay_source& source) {
  auto config = fmt::format(R"([[source]]
name = "bench"
url = "{}"
table = "{}"
preset = "relay"
columns = {{ ordering_key = "stream" }}
tenant = "{}"
mode = "{}"
mark_when = "{}"
)",
                            outbox.url(), store::bench_outbox::table,
                            source.tenant, source.mode, source.mark_when);
  config += source.slot.empty()
                ? "kind = \"postgresql-outbox\"\n"
                : fmt::format("kind = \"postgresql-replication\"\n"
                              "slot = \"{}\"\npublication = \"{}\"\n",
                              source.slot, store::bench_outbox::publication);
  stage.start_node(config);
}

bench_phase relay_run::measure(const std::string& name,
                               const std::vector<metered>& others,
                               const std::function<std::uint64_t()>& work) {
  fmt::print(stderr, "measuring: {}\n", name);
  stage.pause(100ms);
  bench_phase phase;
  phase.name = name;
  auto meter = stage.start_meter(others);
  const auto began = monotonic_now();
  phase.count = work();
  phase.used = meter.stop(static_cast<double>(monotonic_now() - began) / 1e6);
  return phase;
}

std::uint64_t relay_run::wait_for(const std::string& name, std::uint64_t total,
                                  const std::function<std::uint64_t()>& count,
                                  const std::function<bool()>& finished) {
  using clock = std::chrono::steady_clock;
  progress bar{name, total};
  std::uint64_t before = 0;
  auto moved = clock::now();
  for (;;) {
    const auto now = count();
    bar.show(now);
    if (now >= total && finished())
      return now;
    if (now != before) {
      before = now;
      moved = clock::now();
    }
    if (clock::now() - moved > 30s) {
      report.faults.push_back(fmt::format(
          "{}: no progress for 30 s after {} of {} events", name, now, total));
      return now;
    }
    stage.pause(now >= total ? 2ms : 10ms);
  }
}

bool relay_run::anything_pending() {
  return stage.database().anything_open(std::span{stage.endpoint_ids()}.last(1))
         || outbox.any_pending(layout::relay);
}

void relay_run::record(const bench_phase& phase) {
  rounds_.push_back(phase);
  std::vector<bench_phase> same;
  std::ranges::copy_if(rounds_, std::back_inserter(same),
                       [&](const auto& one) { return one.name == phase.name; });
  std::ranges::sort(same, {}, &bench_phase::rate);
  const auto shown =
      std::ranges::find(report.phases, phase.name, &bench_phase::name);
  if (shown == report.phases.end())
    report.phases.push_back(phase);
  else
    *shown = same[same.size() / 2];
}

void relay_run::compare(const std::string& phase, const std::string& baseline,
                        double factor, bool required) {
  const auto rate_of = [&](const std::string& name) {
    return std::ranges::find(report.phases, name, &bench_phase::name)->rate();
  };
  const auto ratio = rate_of(phase) / std::max(rate_of(baseline), 1e-9);
  report.verdicts.push_back({fmt::format("rate >= {:g} x {}", factor, baseline),
                             phase, ratio, ratio >= factor, required});
}

} // namespace postrider::app
