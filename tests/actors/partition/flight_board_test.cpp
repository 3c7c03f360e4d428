#include "actors/partition/flight_board.hpp"

#include <gtest/gtest.h>

namespace postrider::actors {
namespace {

TEST(FlightBoard, ExtendsRequestDeadlinesOnlyUnderTheSameLease) {
  const auto at = [](int ns) {
    return time_point{std::chrono::nanoseconds{ns}};
  };
  flight_board board;
  store::lease lease;
  lease.epoch = 1;
  const auto first = board.extend(lease, at(10));
  board.extend(lease, at(20));
  board.extend(lease, at(0)); // a restarted supervisor, before its heartbeat
  lease.epoch = 3;
  const auto second = board.extend(lease, at(30));
  EXPECT_EQ(*first, 20);
  EXPECT_EQ(*second, 30);
  board.abandon(lease);
  EXPECT_EQ(*second, 0);
}

} // namespace
} // namespace postrider::actors
