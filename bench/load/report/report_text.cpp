#include "bench/load/report/bench_report.hpp"
#include "bench/load/report/machine.hpp"
#include "core/version.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <utility>

namespace postrider::app {

namespace {

constexpr double bytes_per_mib = 1 << 20;

std::string phase_text(const bench_phase& phase) {
  const auto& used = phase.used;
  auto text = fmt::format("\n{}\n  {:<14} {} {} in {:.2f} s\n"
                          "  {:<14} {:.0f} {}/s\n",
                          phase.name, "done", phase.count, phase.unit,
                          used.seconds, "rate", phase.rate(), phase.unit);
  for (const auto& [name, times] : phase.latencies) {
    text += fmt::format("  {:<14}", name);
    const auto show = [&](const char* label, std::int64_t micros) {
      text += fmt::format(" {} {:.2f} ms ", label,
                          static_cast<double>(micros) / 1000);
    };
    show("p50", times.quantile(0.5));
    show("p90", times.quantile(0.9));
    show("p99", times.quantile(0.99));
    show("p99.9", times.quantile(0.999));
    show("max", times.max());
    text.back() = '\n';
  }
  text +=
      fmt::format("  {:<14} {:.1f} us each:", "cpu", phase.each(used.cpu()));
  for (const auto& part : used.parts)
    text += fmt::format(" {} {:.1f} ", part.name, phase.each(part.cpu));
  text.back() = '\n';
  text += fmt::format("  {:<14}", "memory");
  for (const auto& part : used.parts)
    text += fmt::format(" {} {:.0f} MiB ", part.name,
                        static_cast<double>(part.memory) / bytes_per_mib);
  text.back() = '\n';
  text +=
      fmt::format("  {:<14} {:.0f} bytes each\n"
                  "  {:<14} {:.2f} busy, {:.2f} of them in other processes\n",
                  "wal", phase.each(static_cast<double>(used.wal) / 1e6),
                  "cores", used.busy_cores, used.other_cores);
  for (const auto& [name, count] : phase.facts)
    text += fmt::format("  {:<14} {}\n", name, count);
  return text;
}

std::string kinds_text(const std::vector<kind_result>& kinds) {
  constexpr auto row =
      "{:<12} {:>7} {:>10} {:>8} {:>9} {:>8} {:>8} {:>10} {:>9}\n";
  const auto seconds = [](const auto& time, bool lower_bound) {
    return time ? fmt::format("{}{:.2f} s", lower_bound ? ">" : "",
                              std::chrono::duration<double>(*time).count())
                : "-";
  };
  std::string text = "\n";
  text += fmt::format(row, "", "", "sent", "", "", "failed", "", "good dead-",
                      "latest");
  text += fmt::format(row, "kind", "events", "within 2 s", "resume", "recovery",
                      "requests", "pending", "lettered", "arrival");
  for (const auto& one : kinds)
    text += fmt::format(
        row, one.kind, one.events,
        one.events > 0 ? fmt::format("{:.2f} %", one.on_time_percent()) : "-",
        seconds(one.resume, false), seconds(one.recovery, one.unattempted > 0),
        one.failed_requests, one.pending, one.good_dead_lettered,
        seconds(one.arrival, one.good_missing > 0));
  return text;
}

/// Shows only a route's worst request, and repeats a statement or route in a
/// later phase only if it has got much worse.
std::string growth_text(const std::vector<statement_growth>& statements) {
  std::string text;
  std::string phase;
  std::map<std::string, double> shown;
  for (const auto& one : statements) {
    auto& earlier =
        shown[one.sql.empty() ? one.name.substr(0, one.name.find(" ("))
                              : one.sql];
    if (!one.grows() || one.excess < 1.5 * earlier)
      continue;
    earlier = one.excess;
    if (std::exchange(phase, one.phase) != one.phase)
      text += fmt::format("\n{}: worst calls, fresh -> aged\n", phase);
    const auto& fresh = one.fresh;
    const auto& aged = one.aged;
    text += fmt::format("  {}\n    table pages {} -> {}, index pages {} -> {}, "
                        "rows {} -> {}, locks {} -> {}{}\n",
                        one.name, fresh.table_pages, aged.table_pages,
                        fresh.index_pages, aged.index_pages, fresh.rows,
                        aged.rows, fresh.locks, aged.locks,
                        aged.timeouts > 0 ? ", timed out" : "");
  }
  return text;
}

} // namespace

std::string to_text(const bench_report& report) {
  const auto machine = read_machine();
  auto text = fmt::format("bench {}   postrider {} ({})\n", report.scenario,
                          version(), commit());
  text += fmt::format("  {:<14} {} cores, {}, {}\n", "machine", machine.cores,
                      machine.model, machine.kernel);
  const auto list = [&text](const char* label, const auto& pairs) {
    text += fmt::format("  {:<14}", label);
    std::size_t column = 16;
    for (const auto& [name, value] : pairs) {
      const auto word = fmt::format(" {}={}", name, value);
      if (column + word.size() > 78) {
        text += fmt::format("\n  {:<14}", "");
        column = 16;
      }
      text += word;
      column += word.size();
    }
    text += '\n';
  };
  list("settings", report.settings);
  list("postgresql", report.postgresql);
  for (const auto& phase : report.phases)
    text += phase_text(phase);
  if (!report.kinds.empty())
    text += kinds_text(report.kinds);
  text += growth_text(report.statements);
  if (!report.compared.empty())
    text += "\n"
            "compared with the baseline\n";
  for (const auto& one : report.compared)
    text +=
        fmt::format("  {:<14} {:.4g} to {:.4g}, {:.0f} %   {}\n", one.figure,
                    one.base, one.now, 100 * one.ratio, one.phase);
  text += '\n';
  for (const auto& one : report.verdicts)
    text += fmt::format("{}{}: {} ({}: {:.6g})\n", one.met ? "met" : "NOT MET",
                        one.required ? "" : " (not required)", one.text,
                        one.phase, one.value);
  for (const auto& one : report.skipped)
    text += fmt::format("SKIPPED: {}\n", one);
  for (const auto& one : report.faults)
    text += fmt::format("FAULT: {}\n", one);
  const bool unverified =
      std::ranges::any_of(report.settings, [](const auto& setting) {
        return setting.first == "verify_every" && setting.second == "0";
      });
  if (report.faults.empty() && report.checks_arrivals)
    text += fmt::format("no losses, no duplicates, in order, signatures {}\n",
                        unverified ? "not checked" : "valid");
  return text;
}

} // namespace postrider::app
