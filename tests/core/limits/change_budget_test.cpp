#include "core/limits/change_budget.hpp"

#include <gtest/gtest.h>

namespace postrider {
namespace {

using namespace std::chrono_literals;

constexpr change_budget::time_point budget_start{1h};

int small_changes(change_budget& budget, change_budget::time_point now) {
  int count = 0;
  while (count < 1'000'000 && budget.take("acme", 20, now) == 0s)
    ++count;
  return count;
}

TEST(ChangeBudget, AllowsABurstAndThenTenChangesASecond) {
  change_budget budget;
  EXPECT_EQ(small_changes(budget, budget_start), 262'144);
  EXPECT_EQ(budget.take("other", 20, budget_start), 0s);
  EXPECT_EQ(small_changes(budget, budget_start + 3s), 30);
  EXPECT_EQ(small_changes(budget, budget_start + 8760h), 262'144);
}

TEST(ChangeBudget, TellsWhenALargeChangeFits) {
  change_budget budget;
  EXPECT_EQ(budget.take("acme", 256 << 20, budget_start), 0s);
  EXPECT_EQ(budget.take("acme", 200 << 10, budget_start), 20s);
  EXPECT_EQ(budget.take("acme", 200 << 10, budget_start + 19s), 1s);
  EXPECT_EQ(budget.take("acme", 200 << 10, budget_start + 20s), 0s);
}

TEST(ChangeBudget, ForgetsOnlyTenantsWithAWholeBudget) {
  change_budget budget;
  budget.take("acme", 256 << 20, budget_start);
  for (int i = 0; i < 1000; ++i)
    budget.take(std::to_string(i), 1, budget_start + i * 1s);
  EXPECT_LT(budget.tenants(), 100U);
  EXPECT_EQ(small_changes(budget, budget_start + 1000s), 10'000);
}

} // namespace
} // namespace postrider
