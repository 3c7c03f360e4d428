#include "core/limits/query_turns.hpp"
#include "core/limits/seats.hpp"
#include "core/limits/turns.hpp"

#include <gtest/gtest.h>

namespace postrider {
namespace {

using namespace std::chrono_literals;

/// Everybody may have so many servants.
auto at_most(std::size_t count) {
  return [count](int, std::size_t running) { return running < count; };
}

TEST(Turns, ServeOneOfEachCallerHoweverManyOneSends) {
  turns<int> line;
  for (int i = 0; i < 100; ++i)
    line.put("flood", i);
  line.put("calm", 1'000);
  line.put("other", 2'000);
  line.put("calm", 1'001);
  std::string served;
  for (int i = 0; i < 6; ++i)
    served += line.take(at_most(100))->caller.front();
  EXPECT_EQ(served, "fcofcf");
  EXPECT_EQ(line.take(at_most(100))->what, 3) << "each in its own order";
  EXPECT_EQ(line.waiting("flood"), 96U);
  EXPECT_EQ(line.waiting("nobody"), 0U);
}

TEST(Turns, LeaveAServantToTheOthers) {
  turns<int> line;
  for (int i = 0; i < 3; ++i)
    line.put("slow", i);
  ASSERT_TRUE(line.take(at_most(1)));
  EXPECT_FALSE(line.take(at_most(1)));
  line.put("quick", 9);
  EXPECT_EQ(line.take(at_most(1))->what, 9);
  line.done("slow", {}, {});
  EXPECT_EQ(line.take(at_most(1))->what, 1);
  EXPECT_FALSE(line.take(at_most(1)));
  line.done("slow", {}, {});
  EXPECT_EQ(line.take(at_most(1))->what, 2);
  line.done("nobody", {}, {});
}

TEST(Turns, ShareTimeAndForgetOldUse) {
  turns<int> line;
  turns<int>::clock::time_point now{24h};
  int cheap = 0;
  line.put("costly", 100);
  line.put("cheap", 10);
  for (int i = 0; i < 110; ++i) {
    const auto next = *line.take(at_most(1));
    const std::chrono::milliseconds used{next.what};
    line.done(next.caller, used, now += used);
    line.put(next.caller, next.what);
    cheap += next.caller == "cheap" ? 1 : 0;
  }
  EXPECT_NEAR(cheap, 100, 2);
  line.put("new", 0);
  EXPECT_EQ(line.take(at_most(1))->caller, "new");
  line.done("new", 1ms, now + 1min);
  line.put("new", 0);
  EXPECT_NE(line.take(at_most(1))->caller, "new");
}

TEST(QueryTurns, SlowQueriesOfAllTenantsLeaveAConnection) {
  query_turns<int> queue{2};
  for (const auto* tenant : {"a", "b", ""})
    queue.put({.tenant = tenant, .route = "POST /s", .slow = true}, 1);
  const auto first = queue.take({});
  EXPECT_FALSE(queue.take({}));
  queue.put({.tenant = "", .route = "GET /l"}, 2);
  queue.put({.tenant = "c", .route = "GET /l"}, 3);
  EXPECT_EQ(queue.take({})->what, 2);
  EXPECT_FALSE(queue.take({})) << "both connections are busy";
  queue.done(*first, 1s, {});
  EXPECT_EQ(queue.take({})->of.tenant, "b");
}

TEST(QueryTurns, ARouteThatWasSlowCountsAsSlowForItsTenantForAWhile) {
  query_turns<int> queue{2};
  const query_turns<int>::clock::time_point now{24h};
  const asker list{.tenant = "a", .route = "GET /l"};
  queue.put(list, 1);
  queue.put(list, 2);
  queue.done(*queue.take(now), 200ms, now);
  queue.put({.tenant = "b", .route = "POST /s", .slow = true}, 3);
  EXPECT_EQ(queue.take(now)->what, 3);
  EXPECT_FALSE(queue.take(now));
  EXPECT_FALSE(queue.holds_back({.tenant = "a", .route = "GET /x"}, now));
  EXPECT_FALSE(queue.holds_back({.tenant = "c", .route = "GET /l"}, now));
  EXPECT_EQ(queue.take(now + 61s)->what, 2);
}

TEST(Seats, AreNotAllForOneTenant) {
  seats room{4, 2};
  EXPECT_TRUE(room.take("a"));
  EXPECT_TRUE(room.take("a"));
  EXPECT_FALSE(room.take("a"));
  EXPECT_TRUE(room.take("b"));
  EXPECT_TRUE(room.take(""));
  EXPECT_FALSE(room.take("b")) << "it is full";
  room.leave("a");
  EXPECT_TRUE(room.take(""));
  room.leave("");
  EXPECT_FALSE(room.take("a")) << "it has as many as are free";
  EXPECT_TRUE(room.take("c"));
}

} // namespace
} // namespace postrider
