#include "bench/load/scenarios/age/growth.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <functional>

namespace postrider::app {

namespace {

// Allowances for what varies in any database: a page split, a batch of two
// instead of one, or rows on both sides of midnight.
constexpr std::int64_t spare_pages = 24;
constexpr std::int64_t spare_rows = 50;
constexpr std::int64_t spare_locks = 16;
constexpr double excess_of_timeout = 1000;

call_cost fresh_cost(const work_costs& fresh, const std::string& key,
                     const std::string& job) {
  if (const auto same = fresh.find(key); same != fresh.end())
    return same->second.cost;
  work_costs of_job;
  for (const auto& [other, work] : fresh)
    if (work.job == job)
      keep_highest(of_job, job, work);
  return of_job[job].cost;
}

double excess_of(const call_cost& fresh, const call_cost& aged, double bound,
                 int deeper_by) {
  if (aged.timeouts > fresh.timeouts)
    return excess_of_timeout;
  const auto ratio = [&](std::int64_t before, std::int64_t after,
                         std::int64_t spare) {
    return static_cast<double>(after)
           / (bound * static_cast<double>(before) + static_cast<double>(spare));
  };
  return std::max({ratio(fresh.table_pages + fresh.index_pages,
                         aged.table_pages + aged.index_pages,
                         spare_pages + deeper_by * fresh.descents),
                   ratio(fresh.rows, aged.rows, spare_rows),
                   ratio(fresh.locks, aged.locks, spare_locks)});
}

const char* plural_of(work_kind kind) {
  switch (kind) {
  case work_kind::event:
    return "statements on the path of an event";
  case work_kind::lookup:
    return "lookups by id";
  case work_kind::list:
    return "first pages of lists";
  case work_kind::total:
    return "counts of the whole history";
  case work_kind::background:
    break;
  }
  return "background statements";
}

} // namespace

void judge_growth(const std::string& phase, const work_costs& fresh,
                  const work_costs& aged, const growth_bounds& bounds,
                  bench_report& report) {
  const auto bound_of = [&](work_kind kind) {
    if (kind == work_kind::total)
      return bounds.other * bounds.longer_by;
    return kind == work_kind::list ? bounds.list : bounds.other;
  };
  std::vector<statement_growth> all;
  std::map<work_kind, int> growing;
  for (const auto& [key, work] : aged) {
    const auto base = fresh_cost(fresh, key, work.job);
    all.push_back(
        {phase, work.name, work.sql, base, work.cost,
         excess_of(base, work.cost, bound_of(work.kind), bounds.deeper_by)});
    growing[work.kind] += all.back().grows() ? 1 : 0;
  }
  std::ranges::stable_sort(all, std::greater{}, &statement_growth::excess);
  report.statements.insert(report.statements.end(), all.begin(), all.end());
  for (const auto& [kind, count] : growing)
    report.verdicts.push_back(
        {fmt::format("no {} above {} x fresh", plural_of(kind), bound_of(kind)),
         phase, static_cast<double>(count), count == 0});
}

} // namespace postrider::app
