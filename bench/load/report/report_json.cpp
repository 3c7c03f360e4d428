#include "bench/load/report/bench_report.hpp"
#include "bench/load/report/machine.hpp"
#include "core/version.hpp"

#include <fmt/chrono.h>
#include <nlohmann/json.hpp>

#include <chrono>

namespace postrider::app {

namespace {

using json = nlohmann::ordered_json;

json phase_json(const bench_phase& phase) {
  const auto& used = phase.used;
  json cpu = json::object();
  json memory = json::object();
  for (const auto& part : used.parts) {
    cpu[part.name] = phase.each(part.cpu);
    memory[part.name] = part.memory;
  }
  cpu["all"] = phase.each(used.cpu());
  json latencies = json::object();
  for (const auto& [name, times] : phase.latencies)
    latencies[name] = {
        {"count", times.count()},         {"p50", times.quantile(0.5)},
        {"p90", times.quantile(0.9)},     {"p99", times.quantile(0.99)},
        {"p99.9", times.quantile(0.999)}, {"max", times.max()}};
  json facts = json::object();
  for (const auto& [name, count] : phase.facts)
    facts[name] = count;
  return {{"name", phase.name},
          {"unit", phase.unit},
          {"count", phase.count},
          {"seconds", used.seconds},
          {"per_second", phase.rate()},
          {"latency_us", latencies},
          {"cpu_us_each", cpu},
          {"memory_bytes", memory},
          {"wal_bytes_each", phase.each(static_cast<double>(used.wal) / 1e6)},
          {"busy_cores", used.busy_cores},
          {"other_cores", used.other_cores},
          {"facts", facts}};
}

json kind_json(const kind_result& one) {
  const auto microseconds = [](const auto& time) {
    return time ? json(time->count()) : json(nullptr);
  };
  return {{"endpoints", one.endpoints},
          {"events", one.events},
          {"on_time", one.on_time},
          {"on_time_percent", one.on_time_percent()},
          {"unattempted", one.unattempted},
          {"requests", one.requests},
          {"failed_requests", one.failed_requests},
          {"delivered", one.delivered},
          {"pending", one.pending},
          {"good_dead_lettered", one.good_dead_lettered},
          {"bad_dead_lettered", one.bad_dead_lettered},
          {"lost", one.lost},
          {"resume_us", microseconds(one.resume)},
          {"recovery_us", microseconds(one.recovery)},
          {"good_missing", one.good_missing},
          {"arrival_us", microseconds(one.arrival)}};
}

json cost_json(const call_cost& cost) {
  return {{"table_pages", cost.table_pages},
          {"index_pages", cost.index_pages},
          {"rows", cost.rows},
          {"locks", cost.locks},
          {"timeouts", cost.timeouts}};
}

} // namespace

std::string to_json(const bench_report& report) {
  const auto machine = read_machine();
  json settings = json::object();
  for (const auto& [name, value] : report.settings)
    settings[name] = value;
  json phases = json::array();
  for (const auto& one : report.phases)
    phases.push_back(phase_json(one));
  json verdicts = json::array();
  for (const auto& one : report.verdicts)
    verdicts.push_back({{"assert", one.text},
                        {"phase", one.phase},
                        {"value", one.value},
                        {"met", one.met},
                        {"required", one.required}});
  json compared = json::array();
  for (const auto& one : report.compared)
    compared.push_back({{"phase", one.phase},
                        {"figure", one.figure},
                        {"base", one.base},
                        {"now", one.now},
                        {"ratio", one.ratio}});
  const auto now =
      std::chrono::system_clock::to_time_t(std::chrono::system_clock::now());
  json whole{
      {"scenario", report.scenario},
      {"version", version()},
      {"commit", commit()},
      {"ended_at", fmt::format("{:%Y-%m-%dT%H:%M:%SZ}", fmt::gmtime(now))},
      {"good", report.good()},
      {"faults", report.faults},
      {"skipped", report.skipped},
      {"asserts", verdicts},
      {"compared", compared},
      {"machine",
       {{"cores", machine.cores},
        {"model", machine.model},
        {"kernel", machine.kernel}}},
      {"settings", settings},
      {"postgresql", report.postgresql},
      {"phases", phases}};
  for (const auto& one : report.kinds)
    whole["kinds"][one.kind] = kind_json(one);
  for (const auto& one : report.windows)
    whole["windows"].push_back({{"end_ms", one.end_ms},
                                {"delivered", one.delivered},
                                {"p50_us", one.p50_us},
                                {"p99_us", one.p99_us},
                                {"node_bytes", one.node_bytes},
                                {"queue_bytes", one.queue_bytes},
                                {"pending", one.pending},
                                {"old_tables", one.old_tables}});
  for (const auto& one : report.statements)
    whole["statements"].push_back({{"phase", one.phase},
                                   {"name", one.name},
                                   {"grows", one.grows()},
                                   {"excess", one.excess},
                                   {"fresh", cost_json(one.fresh)},
                                   {"aged", cost_json(one.aged)},
                                   {"sql", one.sql}});
  return whole.dump(2) + "\n";
}

} // namespace postrider::app
