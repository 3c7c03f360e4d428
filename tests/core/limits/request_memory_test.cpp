#include "core/limits/request_memory.hpp"

#include <gtest/gtest.h>

namespace postrider {
namespace {

class RequestMemory : public ::testing::Test {
protected:
  static constexpr std::size_t mib = 1 << 20;

  request_memory::reservation_ptr reserve(const char* tenant, std::size_t size,
                                          int who = 0) {
    return memory_->reserve(tenant, size,
                            {who, [this, who] { woken_.push_back(who); }});
  }
  void fill(const char* tenant) {
    while (auto one = reserve(tenant, mib))
      held_.push_back(std::move(one));
  }

  std::vector<int> woken_;
  std::shared_ptr<request_memory> memory_ = std::make_shared<request_memory>();
  std::vector<request_memory::reservation_ptr> held_;
};

TEST_F(RequestMemory, LeavesAQuarterToOtherTenants) {
  fill("a");
  EXPECT_EQ(memory_->used(), 48 * mib);
  EXPECT_TRUE(reserve("b", 4 * mib));
  held_.clear();
  EXPECT_EQ(memory_->used(), 0U);
}

TEST_F(RequestMemory, CallsWaitersInTurnOnceThereIsRoom) {
  fill("a");
  EXPECT_FALSE(reserve("a", mib, 1));
  EXPECT_FALSE(reserve("a", mib, 0));
  EXPECT_TRUE(reserve("b", mib));
  EXPECT_TRUE(woken_.empty());
  held_.pop_back();
  EXPECT_EQ(woken_, (std::vector{0}));
  held_.clear();
  EXPECT_EQ(woken_, (std::vector{0, 1}));
}

TEST_F(RequestMemory, ReplacesAnEstimateWithTheSize) {
  const auto one = reserve("a", 500 * mib);
  EXPECT_EQ(memory_->used(), 16 * mib);
  one->resize(70 * mib);
  EXPECT_EQ(memory_->used(), 70 * mib);
  one->resize(request_memory::uncounted);
  EXPECT_EQ(memory_->used(), 0U);
}

} // namespace
} // namespace postrider
