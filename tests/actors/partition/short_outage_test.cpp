#include "tests/actors/partition/partition_guards_fixture.hpp"

namespace postrider {
namespace {

using namespace std::chrono_literals;
using namespace testing;

/// The first attempt of delivery 1 failed five seconds ago.
class ShortOutage : public partition_guards_fixture {
protected:
  void SetUp() override {
    partition_guards_fixture::SetUp();
    configure(true);
    send(1, 0, 503);
    pass(5s);
  }

  void configure(bool retry_any_error) {
    auto fresh = std::make_shared<endpoint>(*endpoint_);
    ++fresh->version;
    fresh->retry = *find_retry_policy("default");
    fresh->retry_any_error = retry_any_error;
    fresh->health_policy = "adaptive";
    fresh->custom_health =
        std::make_shared<health_policy>(*find_health_policy("default"));
    endpoint_ = fresh;
  }

  /// Returns the wait for its next attempt.
  std::chrono::milliseconds send(std::int64_t id, int attempts, int status) {
    auto row = sample_row(id);
    row.attempts = attempts;
    row.due = attempts;
    claim({row});
    answer(jobs_.size() - 1, answered(status));
    return last().wait;
  }
};

TEST_F(ShortOutage, RepeatsTheFirstRetryWithoutCountingIt) {
  EXPECT_LE(send(1, 1, 503), 6s);
  EXPECT_TRUE(last().outside_schedule);
}

TEST_F(ShortOutage, IncludesTheTenthSecondAndEndsSoonAfter) {
  pass(5s);
  EXPECT_LE(send(2, 1, 503), 6s);
  pass(2s);
  EXPECT_GE(send(1, 1, 503), 24s);
}

TEST_F(ShortOutage, DoesNotBeginWithARetry) {
  send(2, 0, 200);
  send(4, 1, 503);
  pass(5s);
  EXPECT_GE(send(1, 1, 503), 24s);
}

TEST_F(ShortOutage, EndsWithASuccess) {
  send(2, 0, 200);
  EXPECT_GE(send(1, 1, 503), 24s);
}

TEST_F(ShortOutage, ChangesNoOtherEndpointsSchedule) {
  configure(false);
  EXPECT_GE(send(1, 1, 503), 24s);
}

} // namespace
} // namespace postrider
