#include "tests/actors/partition/partition_fixture.hpp"

namespace postrider {
namespace {

using namespace std::chrono_literals;
using namespace testing;

class PartitionBatch : public testing::partition_fixture {
protected:
  PartitionBatch() {
    auto batched = *endpoint_;
    batched.batch = batch_limits{.max_events = 4};
    endpoint_ = std::make_shared<const endpoint>(batched);
  }

  /// Six deliveries in two streams.
  void claim_all() {
    std::vector<delivery> rows;
    for (int id = 1; id <= 6; ++id)
      rows.push_back(sample_row(id, 1, id == 2 || id == 4 ? 9 : 0));
    claim(rows);
  }

  void restart() { restart(options()); }
  void restart(const actors::partition_options& with) {
    caf::anon_send_exit(partition_, caf::exit_reason::unhandled_exception);
    settle();
    partition_ = keep(actors::spawn_partition(
        system, with,
        actors::partition_peers{worker_, reader_, supervisor_, health_,
                                leases_}));
    renew(1h);
  }
};

TEST_F(PartitionBatch, ASuccessorRecordsTheBatchesInFlight) {
  claim_all();
  ASSERT_EQ(sent(), (id_list{1, 2}));
  restart();
  claim_all();
  answer(0, answered(200));
  answer(1, answered(200));
  EXPECT_EQ(settled(), (id_list{1, 3, 5, 6, 2, 4}));
  EXPECT_EQ(jobs_.size(), 2U);
}

TEST_F(PartitionBatch, ASuccessorSplitsABatchInFlight) {
  claim({sample_row(1), sample_row(2), sample_row(3), sample_row(4)});
  restart();
  answer(0, answered(400));
  EXPECT_TRUE(settled().empty());
  answer(1, answered(200));
  answer(2, answered(200));
  EXPECT_EQ(sent(), (id_list{1, 1, 3}));
  EXPECT_EQ(settled(), (id_list{1, 2, 3, 4}));
}

TEST_F(PartitionBatch, ACancelledRequestUsesNoAttemptAndWaitsForTheLease) {
  renew(1s);
  claim({sample_row(1), sample_row(2)});
  renew(0s);
  attempt_result cancelled;
  cancelled.error = attempt_error::cancelled;
  answer(0, cancelled);
  EXPECT_TRUE(settled().empty());
  renew(1h);
  ASSERT_EQ(jobs_.size(), 2U);
  EXPECT_EQ(*jobs_[1].request.body, *jobs_[0].request.body);
}

TEST_F(PartitionBatch, AllAttemptsOfARequestHaveOneDuration) {
  auto slow_log = options();
  slow_log.log = [this](actors::level, std::string_view, const std::string&) {
    advance(1ms);
  };
  restart(slow_log);
  claim({sample_row(1), sample_row(2)});
  auto immediate = answered(503);
  immediate.timings.total = 0ms;
  answer(0, immediate);
  ASSERT_EQ(settled(), (id_list{1, 2}));
  EXPECT_EQ(record_.settled[0].duration, record_.settled[1].duration);
}

TEST_F(PartitionBatch, AnExpiredDeliveryIsLeftOut) {
  auto expired = sample_row(2);
  expired.remaining = 0ms;
  claim({sample_row(1), expired, sample_row(3)});
  answer(0, answered(200));
  ASSERT_EQ(settled(), (id_list{2, 1, 3}));
  EXPECT_EQ(record_.settled[0].reason, end_reason::expired);
  EXPECT_FALSE(record_.settled[0].sent);
  EXPECT_EQ(jobs_.size(), 1U);
}

} // namespace
} // namespace postrider
