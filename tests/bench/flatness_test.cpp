#include "bench/load/scenarios/sustained/flatness.hpp"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace postrider::app {
namespace {

using figure_names = std::vector<std::string>;

std::vector<load_window> steady_windows() {
  return std::vector<load_window>(30, {.p50_us = 8'000,
                                       .p99_us = 40'000,
                                       .node_bytes = 80 << 20,
                                       .queue_bytes = 100 << 20,
                                       .pending = 200});
}

figure_names rising(const std::vector<load_window>& windows) {
  bench_report report;
  report.windows = windows;
  judge_flatness(25, 5'000, report);
  figure_names names;
  for (const auto& one : report.verdicts)
    if (!one.met)
      names.push_back(one.text.substr(0, one.text.find(" is flat")));
  EXPECT_EQ(report.good(), names.empty());
  return names;
}

TEST(Flatness, AllowsTheGrowthAndTheAllowanceAndNoMore) {
  struct row {
    const char* name;
    std::int64_t load_window::*member;
    std::int64_t limit;
  };
  for (const auto& [name, member, limit] :
       {row{"p50", &load_window::p50_us, 12'000},
        row{"p99", &load_window::p99_us, 60'000},
        row{"node memory", &load_window::node_bytes, 104 << 20},
        row{"queue table", &load_window::queue_bytes, 133 << 20},
        row{"pending", &load_window::pending, 750}})
    for (const int excess : {0, 1}) {
      auto windows = steady_windows();
      for (std::size_t i = 21; i < windows.size(); ++i)
        windows[i].*member = limit + excess;
      EXPECT_EQ(rising(windows),
                excess == 0 ? figure_names{} : figure_names{name});
    }
}

TEST(Flatness, IgnoresTheWarmUpAndASingleStall) {
  auto windows = steady_windows();
  for (std::size_t i = 0; i < 7; ++i) // three of them are the warm-up
    windows[i].node_bytes = 1 << 20;
  windows[27].p99_us = 9'000'000;
  windows[27].pending = 50'000;
  EXPECT_EQ(rising(windows), figure_names{});
}

} // namespace
} // namespace postrider::app
