#pragma once

#include "tests/support/eventually.hpp"

#include <gtest/gtest.h>

#include <atomic>

namespace postrider::testing {

/// Holds a receiver's response until the test has done something, which a
/// pause would race with. Declare it before the receiver.
class gate {
public:
  void open() { open_ = true; }

  /// Fails the test and returns if the gate is not opened in time.
  void wait() const {
    EXPECT_TRUE(eventually([this] { return open_.load(); }))
        << "the gate was not opened";
  }

private:
  std::atomic<bool> open_{false};
};

} // namespace postrider::testing
