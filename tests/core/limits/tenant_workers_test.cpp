#include "core/limits/tenant_workers.hpp"

#include <gtest/gtest.h>

#include <future>
#include <latch>

namespace postrider {
namespace {

class TenantWorkers : public ::testing::Test {
protected:
  ~TenantWorkers() override { holds_.clear(); }

  /// Returns once a thread is held by the tenant.
  void hold(const std::string& tenant) {
    const auto started = std::make_shared<std::latch>(1);
    workers_.submit(
        tenant, workers_.next_rank(),
        [started, until = holds_.emplace_back().get_future().share()] {
          started->count_down();
          until.wait();
        });
    started->wait();
  }
  void submit(const std::string& tenant, tenant_workers::rank of) {
    workers_.submit(tenant, of, [this, name = tenant + std::to_string(of)] {
      const std::lock_guard lock{mutex_};
      ran_.push_back(name);
      changed_.notify_all();
    });
  }
  std::vector<std::string> await(std::size_t jobs) {
    std::unique_lock lock{mutex_};
    changed_.wait_for(lock, std::chrono::seconds{30},
                      [&] { return ran_.size() >= jobs; });
    return ran_;
  }

  using names = std::vector<std::string>;
  std::mutex mutex_;
  std::condition_variable changed_;
  names ran_;
  tenant_workers workers_{1};
  std::list<std::promise<void>> holds_;
};

TEST_F(TenantWorkers, LeaveTheSpareThreadsToOtherTenants) {
  hold("a");
  submit("a", 10);
  submit("b", 11);
  EXPECT_EQ(await(1), names{"b11"});
  holds_.clear();
  EXPECT_EQ(await(2), (names{"b11", "a10"}));
}

TEST_F(TenantWorkers, ServeTenantsInTurnAndTheirJobsByRank) {
  for (std::size_t i = 0; i <= tenant_workers::spare; ++i)
    hold(std::to_string(i));
  for (const auto rank : {23U, 21U, 22U})
    submit("a", rank);
  submit("b", 24);
  holds_.pop_front();
  EXPECT_EQ(await(4), (names{"a21", "b24", "a22", "a23"}));
}

TEST_F(TenantWorkers, WithdrawOnlyWhatHasNotStarted) {
  hold("a");
  submit("a", 10);
  submit("a", 11);
  EXPECT_FALSE(workers_.withdraw("a", 1));
  EXPECT_TRUE(workers_.withdraw("a", 10));
  holds_.clear();
  EXPECT_EQ(await(1), names{"a11"});
  workers_.stop();
  EXPECT_FALSE(workers_.submit("a", 12, [] {}));
}

} // namespace
} // namespace postrider
