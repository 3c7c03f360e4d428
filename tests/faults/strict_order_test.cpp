#include "tests/faults/fault_bench.hpp"
#include "tests/faults/fault_record.hpp"
#include "tests/faults/run_seed.hpp"

#include <fmt/core.h>
#include <gtest/gtest.h>

#include <functional>
#include <map>
#include <mutex>

namespace postrider::testing {
namespace {

using namespace std::chrono_literals;

/// A receiver for the two endpoints of a strict order group. It fails a fifth
/// of the requests, and notes any that comes before its predecessor has
/// succeeded.
class strict_receiver {
public:
  static constexpr int streams = 6;

  script operator()(const arrival& got) {
    // The key is "e<number>", and each event goes to /1 and then /2.
    const int number = std::stoi(got.body.substr(got.body.find("\"e") + 2));
    const int step = number / streams * 2 + (got.target == "/2" ? 1 : 0);
    const std::lock_guard lock{mutex_};
    auto& next = next_[number % streams];
    if (step > next
        || got.find("X-Postrider-Stream-Sequence") != std::to_string(step + 1))
      violations_.push_back(fmt::format("e{} at {}", number, got.target));
    if (dice_() % 5 == 0)
      return answer(503);
    next += step == next ? 1 : 0;
    return answer(204);
  }

  std::vector<std::string> violations() {
    const std::lock_guard lock{mutex_};
    return violations_;
  }

private:
  std::mutex mutex_;
  decltype(dice_for(0)) dice_ = dice_for(900);
  std::map<int, int> next_;
  std::vector<std::string> violations_;
};

/// `start` runs the nodes; `disturb` is called a few times while events arrive.
void check_strict_order(const std::string& fault,
                        const std::function<void(fault_bench&)>& start,
                        const std::function<void(fault_bench&)>& disturb) {
  strict_receiver shop;
  fault_bench bench{std::ref(shop)};
  start(bench);
  for (int i = 0; i < 2; ++i)
    bench.endpoint(R"("ordering":"strict","gap_timeout_seconds":0,)"
                   R"("order_group":"app","stream_sequence":true,)"
                   R"("retry":"20ms attempts=100")");
  const int rounds = long_run() ? 40 : 3;
  int number = 0;
  for (int round = 0; round < rounds; ++round) {
    for (int i = 0; i < 60; ++i, ++number)
      ASSERT_TRUE(
          bench.insist(fmt::format("e{}", number),
                       fmt::format("s{}", number % strict_receiver::streams)));
    disturb(bench);
  }
  ASSERT_TRUE(bench.drained(120s)) << bench.node().log();
  EXPECT_EQ(shop.violations(), std::vector<std::string>{});
  const auto verdicts = bench.judge();
  EXPECT_TRUE(holds(verdicts)) << bench.said();
  put_on_record("strict", fault, rounds, verdicts);
}

TEST(StrictOrder, SurvivesKillAndTakeover) {
  check_strict_order(
      "kill -9 of the owner of a strict group",
      [](fault_bench& bench) { bench.start(); },
      [](fault_bench& bench) {
        auto& owner = bench.node();
        const auto name = bench.name();
        bench.kill(owner, name);
        bench.start();
      });
}

TEST(StrictOrder, SurvivesActorCrashesAndSlowWrites) {
  check_strict_order(
      "actor crashes and slow writes in a strict group",
      [](fault_bench& bench) {
        bench.start("partition.claimed=throw(0.1,3,3);"
                    "settle.before=sleep(0.3,1,60)");
      },
      [](fault_bench&) {});
}

} // namespace
} // namespace postrider::testing
