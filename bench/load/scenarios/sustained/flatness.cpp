#include "bench/load/scenarios/sustained/flatness.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <span>

namespace postrider::app {

namespace {

struct watched_figure {
  const char* name;
  std::int64_t load_window::*member;
  const char* unit;
  double scale;     ///< of the member, per unit
  double allowance; ///< in units
};

double median_figure(std::span<const load_window> windows,
                     const watched_figure& figure) {
  std::vector<std::int64_t> values;
  for (const auto& one : windows)
    values.push_back(one.*figure.member);
  std::ranges::sort(values);
  return static_cast<double>(values.at(values.size() / 2)) / figure.scale;
}

} // namespace

void judge_flatness(double percent, double rate, bench_report& report) {
  constexpr double mib = 1 << 20;
  const std::array<watched_figure, 5> figures{
      {{"p50", &load_window::p50_us, "ms", 1000, 2},
       {"p99", &load_window::p99_us, "ms", 1000, 10},
       {"node memory", &load_window::node_bytes, "MiB", mib, 4},
       {"queue table", &load_window::queue_bytes, "MiB", mib, 8},
       {"pending", &load_window::pending, "rows", 1, rate / 10}}};
  const auto warm = std::span<const load_window>{report.windows}.subspan(
      report.windows.size() / 10);
  const auto third = warm.size() / 3;
  for (const auto& figure : figures) {
    const auto early = median_figure(warm.first(third), figure);
    const auto late = median_figure(warm.last(third), figure);
    const auto limit = early * (1 + percent / 100) + figure.allowance;
    report.verdicts.push_back(
        {fmt::format("{} is flat: {:.1f} {} at first, at most {:.1f} at last",
                     figure.name, early, figure.unit, limit),
         "sustained", late, late <= limit});
  }
}

} // namespace postrider::app
