#include "tests/core/ordering/read_window_rows.hpp"

#include <gtest/gtest.h>

namespace postrider {
namespace {

class ReadWindowBytes : public ::testing::Test {
protected:
  static constexpr std::int32_t mib = 1 << 20;

  /// The only row of a new endpoint.
  delivery next_row(std::uint64_t tenant, std::int32_t size) {
    ++last_;
    window_.assign(last_, tenant);
    auto row = testing::row(last_, last_);
    row.size = size;
    return row;
  }
  bool offer(std::uint64_t tenant, std::int32_t size) {
    const std::vector rows{next_row(tenant, size)};
    return !window_.take({last_ - 1, last_, 1}, rows).empty();
  }
  void fill_share_of(std::uint64_t tenant) {
    for (int i = 0; i < 100; ++i)
      offer(tenant, mib);
  }

  read_window window_ = testing::started({}, 100'000);
  std::int64_t last_ = 0;
};

TEST_F(ReadWindowBytes, OneTenantLeavesRoomForLargePayloadsOfAnother) {
  fill_share_of(1);
  EXPECT_FALSE(offer(1, mib));
  EXPECT_TRUE(offer(2, mib));
  EXPECT_TRUE(offer(1, 1'000));
}

TEST_F(ReadWindowBytes, ManyTenantsLeaveRoomForSmallerPayloads) {
  for (std::uint64_t tenant = 1; tenant < 20; ++tenant)
    fill_share_of(tenant);
  EXPECT_LE(window_.bytes(), read_limits{}.bytes);
  EXPECT_FALSE(offer(20, mib));
  EXPECT_TRUE(offer(20, mib / 4));
}

TEST_F(ReadWindowBytes, LargePayloadsHaveTheirOwnBudget) {
  constexpr int push = 25'000'000;
  EXPECT_TRUE(offer(1, push));
  EXPECT_TRUE(offer(1, push));
  EXPECT_FALSE(offer(1, push));
  EXPECT_TRUE(offer(2, push));
  EXPECT_FALSE(offer(3, 2 * mib));
  EXPECT_TRUE(offer(3, mib));
  EXPECT_TRUE(offer(1, 100));
  EXPECT_TRUE(window_.next_shares().empty());
  window_.leave(1);
  EXPECT_EQ(window_.next_shares().size(), 1U);
}

TEST_F(ReadWindowBytes, ForgetsARefusalOnceThePayloadWasAdmitted) {
  offer(1, 60 * mib);
  const std::vector waiting{next_row(2, 20 * mib)};
  ASSERT_TRUE(window_.take({1, 2, 1}, waiting).empty());
  window_.leave(1);
  ASSERT_EQ(window_.take_shares(window_.next_shares(), waiting).size(), 1U);
  ASSERT_TRUE(offer(1, 60 * mib));
  window_.leave(2);
  std::vector retry{testing::row(4, 2)};
  retry[0].due = 5;
  EXPECT_EQ(window_.take_due(retry, 100'000'000, 100'000'000).size(), 1U);
}

TEST_F(ReadWindowBytes, QueriesARefusedRowOnlyOnceItFits) {
  fill_share_of(1);
  EXPECT_TRUE(window_.next_shares().empty());
  window_.leave(1);
  EXPECT_FALSE(window_.next_shares().empty());
}

TEST_F(ReadWindowBytes, ResumesARefusedRetryWhenAnotherEndpointMakesRoom) {
  constexpr std::int64_t now = 100'000'000;
  fill_share_of(1);
  std::vector retry{next_row(1, mib)};
  retry[0].due = 5;
  EXPECT_TRUE(window_.take_due(retry, now, now).empty());
  EXPECT_TRUE(window_.next_due_shares().empty());
  window_.leave(1);
  EXPECT_EQ(window_.next_due_shares().size(), 1U);
}

TEST_F(ReadWindowBytes, CountsHeadersInTheTenantsShare) {
  constexpr std::size_t headers = 256 << 10;
  const auto admit = [&](std::uint64_t tenant) {
    offer(tenant, 0);
    const auto row = testing::row(last_, last_);
    const bool fits = window_.admit_headers(row, headers);
    if (!fits)
      window_.put_off(row);
    return fits;
  };
  for (int i = 0; i < 200; ++i)
    admit(1);
  EXPECT_EQ(window_.bytes(), 48U * mib);
  EXPECT_TRUE(window_.admit_headers(testing::row(1, 1), headers));
  EXPECT_EQ(window_.bytes(), 48U * mib) << "a row counts once";
  EXPECT_TRUE(window_.next_shares().empty());
  window_.leave(1);
  EXPECT_EQ(window_.bytes(), 48U * mib - headers);
  EXPECT_FALSE(window_.next_shares().empty());
  EXPECT_TRUE(admit(2));
}

TEST_F(ReadWindowBytes, ReadsARowThatWasPutOffInItsEndpointsTurn) {
  offer(1, 0);
  window_.put_off(testing::row(1, 1));
  EXPECT_FALSE(window_.contains(1));
  EXPECT_FALSE(window_.next_late()) << "that would go before new rows";
  EXPECT_EQ(window_.skipped(), std::vector<std::int64_t>{1});
  window_.asking();
  const std::vector rows{testing::row(1, 1)};
  EXPECT_EQ(window_.take_shares(window_.next_shares(), rows).size(), 1U);
}

} // namespace
} // namespace postrider
