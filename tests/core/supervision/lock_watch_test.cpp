#include "core/supervision/lock_watch.hpp"

#include <gtest/gtest.h>

namespace postrider {
namespace {

using namespace std::chrono_literals;

class LockWatch : public ::testing::Test {
protected:
  /// Whether the lock is overdue at a look after `passed` more time.
  bool sees(lock_watch::sighting one, std::chrono::milliseconds passed) {
    now_ += passed;
    return !watch_.overdue({one}, now_, now_).empty();
  }

  static constexpr lock_watch::sighting held{1, true, true};
  static constexpr lock_watch::sighting lost{1, false, true};
  lock_watch watch_;
  lock_watch::time_point now_{};
};

TEST_F(LockWatch, CountsTheGraceFromTheFirstLookThatMissesTheLock) {
  EXPECT_FALSE(sees(held, 0s));
  EXPECT_FALSE(sees(lost, 10s));
  EXPECT_FALSE(sees(lost, 1'999ms));
  EXPECT_TRUE(sees(lost, 1ms));
}

TEST_F(LockWatch, DoesNotCountTheTimeThatALookTakes) {
  sees(held, 0s);
  EXPECT_TRUE(watch_.overdue({lost}, now_, now_ + 3s).empty());
  EXPECT_TRUE(watch_.overdue({lost}, now_ + 4s, now_ + 9s).empty());
}

TEST_F(LockWatch, StartsAgainForANodeThatReconnectedBetweenTwoLooks) {
  sees(held, 0s);
  sees(lost, 1s);
  EXPECT_FALSE(sees({2, false, true}, 3s));
}

TEST_F(LockWatch, IgnoresALockThatItsNewSessionHasNeverSeenHeld) {
  sees(held, 0s);
  watch_.reconnected();
  EXPECT_FALSE(sees(lost, 1s));
  EXPECT_FALSE(sees(lost, 10s));
  sees({2, true, true}, 1s);
  sees({2, false, true}, 1s);
  EXPECT_TRUE(sees({2, false, true}, 2s));
}

TEST_F(LockWatch, ANewProcessIgnoresOnlyLocksFromBeforeAServerRestart) {
  sees(lost, 0s);
  EXPECT_TRUE(sees(lost, 2s));
  sees({2, false, false}, 0s);
  EXPECT_FALSE(sees({2, false, false}, 10s));
}

} // namespace
} // namespace postrider
