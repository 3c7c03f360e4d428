#include "bench/load/measured_work.hpp"
#include "bench/load/scenarios/backlog.hpp"
#include "bench/load/scenarios/features/overhead.hpp"
#include "store/catalog/endpoints/endpoints.hpp"

namespace postrider::app {

namespace {

// The receiver needs `n` and `at` first. The body keeps most of the payload, so
// that signing and sending cost about the same.
constexpr const char* measured_template = R"({
"headers":{"X-Topic":"${type}","X-Id":"${delivery_id|uuid}"},
"body":{"n":"${payload.n}","at":"${payload.at}",
"text":"Order ${payload.n} paid in ${payload.order.currency|default:'EUR'}",
"order":"${payload.order|optional}"}})";

void use_template(bench_stage& stage, const char* json) {
  store::catalog db{stage.database_url()};
  endpoint_fields change;
  change.request_template = json;
  store::page where;
  do {
    const auto found = store::list_endpoints(db, bench_stage::tenant, where);
    for (const auto& row : found.rows)
      store::change_endpoint(db, row.id, change, {});
    where.before = found.next;
  } while (where.before != 0);
}

} // namespace

bench_report bench_templates(bench_stage& stage,
                             const templates_options& options) {
  auto report = stage.start_report("templates");
  report.settings.emplace_back("events", std::to_string(options.events));
  report.settings.emplace_back("rounds", std::to_string(options.rounds));
  std::uint64_t sent = 0;
  const auto measure = [&](bool on) {
    const std::string name = on ? "template" : "no template";
    use_template(stage, on ? measured_template : "");
    write_backlog(stage, stage.targets(), sent, options.events);
    sent += options.events;
    stage.start_node();
    stage.settle();
    auto phase = measure_work(
        stage, name, [&] { stage.node().go(); },
        [&] { return stage.wait_until_delivered(sent, name); });
    stage.stop_node();
    return phase;
  };
  compare_cpu(options.rounds, {options.most_overhead, true}, measure, report);
  stage.judge(sent, report, report.phases.back());
  return report;
}

} // namespace postrider::app
