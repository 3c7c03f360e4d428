#include "core/ordering/stream_rules.hpp"

#include "core/ordering/lines.hpp"

#include <gtest/gtest.h>

namespace postrider {
namespace {

using namespace std::chrono_literals;

TEST(StreamRules, AFailureBlocksItsStreamOnlyForAShortBackoff) {
  struct example {
    const char* name;
    ordering order;
    bool overtaken;
    health_effect effect;
    std::chrono::milliseconds gap_timeout;
    std::chrono::milliseconds wait;
    bool blocks;
  };
  constexpr auto strict = ordering::strict;
  constexpr auto transient = health_effect::transient;
  for (const auto& one :
       {example{"short", strict, false, transient, 0s, 5min, true},
        {"long", strict, false, transient, 0s, 6min, false},
        {"within a timeout", strict, false, transient, 1s, 15s, true},
        {"gap timeout", strict, false, transient, 1s, 16s, false},
        {"fifo", ordering::fifo, false, transient, 0s, 1s, false},
        {"overtaken", strict, true, transient, 0s, 1s, false},
        {"not transient", strict, false, health_effect::auth, 0s, 1s, false}}) {
    endpoint to;
    to.order = one.order;
    to.gap_timeout = one.gap_timeout;
    delivery row;
    row.overtaken = one.overtaken;
    EXPECT_EQ(
        blocking_time(to, row, {.wait = one.wait, .effect = one.effect}, 15s),
        one.blocks ? std::optional{one.wait} : std::nullopt)
        << one.name;
  }
}

TEST(StreamRules, OnlyAGroupMovesAnEndpoint) {
  endpoint to;
  to.partition = 3;
  EXPECT_FALSE(has_moved(to, 4));
  to.group = 9;
  EXPECT_TRUE(has_moved(to, 4));
  EXPECT_FALSE(has_moved(to, 3));
}

class TakeIf : public ::testing::Test {
protected:
  void add(std::int64_t id, std::int64_t endpoint, std::int64_t stream) {
    if (!queues_.knows(endpoint))
      queues_.configure(endpoint, ordering::strict, 10);
    delivery row;
    row.id = id;
    row.endpoint = endpoint;
    row.stream = stream;
    queues_.add(row);
  }
  std::size_t remove(std::int64_t id) {
    return queues_.take_if(1, [id](const auto& row) { return row.id == id; })
        .size();
  }
  std::int64_t next() { return queues_.take().value_or(delivery{}).id; }

  lines queues_;
};

TEST_F(TakeIf, KeepsTheAllowanceAndTheOtherDeliveries) {
  add(1, 1, 1);
  add(2, 1, 2);
  add(3, 1, 2);
  add(4, 1, 3);
  queues_.allow(1, 0);
  EXPECT_EQ(remove(1) + remove(2) + remove(9), 2U);
  EXPECT_EQ(queues_.waiting(), 2U);
  EXPECT_EQ(queues_.wanted(1), 2);
  EXPECT_EQ(next(), 0);
  queues_.allow(1, lines::unlimited);
  EXPECT_EQ(next(), 3);
  EXPECT_EQ(next(), 4);
}

TEST_F(TakeIf, PassesTheTurnToAnotherMemberOfTheGroup) {
  add(1, 1, 1);
  add(2, 2, 1);
  add(3, 1, 1);
  queues_.link(1, -1);
  queues_.link(2, -1);
  queues_.block(1, true);
  EXPECT_EQ(next(), 0);
  EXPECT_EQ(remove(1), 1U);
  queues_.block(1, false);
  EXPECT_EQ(next(), 2);
  EXPECT_EQ(next(), 0);
  queues_.finish(2, 1);
  EXPECT_EQ(next(), 3);
}

} // namespace
} // namespace postrider
