#include "api/handler_pool.hpp"

#include "tests/support/eventually.hpp"

#include <gtest/gtest.h>

#include <atomic>
#include <ctime>
#include <mutex>
#include <thread>

namespace postrider::api {
namespace {

class HandlerPool : public ::testing::Test {
protected:
  HandlerPool() { current = this; }
  ~HandlerPool() override {
    release();
    pool_.close();
  }

  /// The step notes its name, with `*` if it is on the test's thread. One named
  /// `hold` then waits, and one named `burn` uses 2 ms of CPU.
  void run(const std::string& tenant, const std::string& name,
           std::size_t size) {
    auto request = std::make_shared<call>();
    request->on = std::make_shared<service>();
    request->respond = [](const net::server_response&) {};
    request->id = name;
    request->request.body.resize(size);
    pool_.run(std::move(request), tenant, false, step);
  }

  void resume(const std::string& tenant, const std::string& name) {
    const auto request = std::make_shared<call>();
    request->respond = [](const net::server_response&) {};
    request->id = name;
    pool_.resume(request, tenant, [request] { step(request); });
  }

  std::string started() {
    const std::lock_guard lock{mutex_};
    return started_;
  }

  bool have_started(const std::string& names) {
    return testing::eventually([&] { return started() == names; });
  }

  void release() {
    released_ = true;
    released_.notify_all();
  }

  static constexpr std::size_t medium = 100'000;
  static constexpr std::size_t large = 2'000'000;
  std::string throttled_;

private:
  // NOLINTNEXTLINE(performance-unnecessary-value-param): the type of a step
  static void step(call_ptr request) {
    auto& test = *current;
    {
      const std::lock_guard lock{test.mutex_};
      test.started_ += request->id;
      test.started_ += std::this_thread::get_id() == test.own_ ? "* " : " ";
    }
    if (request->id == "hold")
      test.released_.wait(false);
    for (const auto from = std::clock();
         request->id == "burn" && std::clock() - from < CLOCKS_PER_SEC / 500;) {
    }
  }

  static inline HandlerPool* current = nullptr;
  std::thread::id own_ = std::this_thread::get_id();
  std::mutex mutex_;
  std::string started_;
  std::atomic<bool> released_ = false;
  handler_pool pool_{2, [this](const std::string& tenant, shared_resource) {
                       throttled_ = tenant;
                     }};
};

TEST_F(HandlerPool, OneTenantLeavesAThreadToTheOthers) {
  run("noisy", "hold", medium);
  ASSERT_TRUE(have_started("hold "));
  for (const auto* name : {"1", "2", "3"})
    run("noisy", name, medium);
  run("quiet", "small", 100);
  run("quiet", "medium", medium);
  ASSERT_TRUE(have_started("hold small* medium "));
  EXPECT_EQ(throttled_, "noisy");
  release();
  EXPECT_TRUE(have_started("hold small* medium 1 2 3 "));
}

TEST_F(HandlerPool, AResumedRequestWaitsForItsTenantsTurn) {
  run("noisy", "hold", medium);
  ASSERT_TRUE(have_started("hold "));
  resume("noisy", "own");
  resume("quiet", "other");
  ASSERT_TRUE(have_started("hold other "));
  release();
  EXPECT_TRUE(have_started("hold other own "));
}

TEST_F(HandlerPool, LargeBodiesGoOneAtATime) {
  run("a", "hold", large);
  ASSERT_TRUE(have_started("hold "));
  run("b", "large", large);
  run("c", "medium", medium);
  ASSERT_TRUE(have_started("hold medium "));
  release();
  EXPECT_TRUE(have_started("hold medium large "));
}

TEST_F(HandlerPool, ThePlatformsSmallerBodiesPassItsLargerOnes) {
  run("", "hold", 10 * medium);
  ASSERT_TRUE(have_started("hold "));
  run("", "same", 10 * medium);
  run("", "smaller", medium);
  EXPECT_TRUE(have_started("hold smaller "));
}

TEST_F(HandlerPool, SmallRequestsThatProveCostlyLeaveTheLoop) {
  run("noisy", "burn", 100);
  run("noisy", "burn", 100);
  run("noisy", "next", 100);
  ASSERT_TRUE(
      testing::eventually([&] { return started().ends_with("next "); }));
  EXPECT_TRUE(started().starts_with("burn* "));
  run("quiet", "other", 100);
  EXPECT_TRUE(started().ends_with("other* "));
}

} // namespace
} // namespace postrider::api
