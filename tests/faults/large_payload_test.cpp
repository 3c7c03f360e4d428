#include "tests/faults/fault_bench.hpp"
#include "tests/support/eventually.hpp"

#include <gtest/gtest.h>

namespace postrider::testing {
namespace {

class LargePayload : public ::testing::Test {
protected:
  /// Publishes a large event and a follower in its stream, to a node that does
  /// `action` while it signs the former.
  void publish_with(const std::string& action) {
    bench_.start("partition.begin.large=" + action,
                 {{"API__MAX_BODY", "4MiB"}});
    bench_.endpoint();
    const auto payload = '"' + std::string(std::size_t{2} << 20, 'x') + '"';
    EXPECT_EQ(bench_.send_payload("large", payload, "own", "large"), 201);
    EXPECT_EQ(bench_.send("follower", "own"), 201);
  }

  std::string outcomes() {
    return bench_.here().sql(R"(
      select string_agg(concat_ws(' ', e.key, a.outcome, a.reason), ', '
                        order by a.delivery)
      from postrider.any_attempt a join postrider.event e on e.id = a.event)");
  }

  fault_bench bench_{[](const arrival&) { return answer(204); }};
};

TEST_F(LargePayload, HoldsUpOnlyItsOwnStreamWhileItIsSigned) {
  publish_with("hang");
  EXPECT_EQ(bench_.send("other", "another"), 201);
  EXPECT_TRUE(eventually([&] { return !outcomes().empty(); }));
  EXPECT_EQ(outcomes(), "other succeeded");
  bench_.kill(bench_.node(), bench_.name());
  bench_.start();
  EXPECT_TRUE(bench_.drained());
  EXPECT_EQ(outcomes(), "large succeeded, follower succeeded, other succeeded");
}

TEST_F(LargePayload, IsDeadLetteredIfSigningKeepsThrowing) {
  publish_with("throw");
  EXPECT_TRUE(bench_.drained()) << bench_.node().log();
  EXPECT_EQ(outcomes(), "large failed crashed, follower succeeded");
}

} // namespace
} // namespace postrider::testing
