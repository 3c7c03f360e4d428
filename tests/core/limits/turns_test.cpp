#include "core/limits/seats.hpp"
#include "core/limits/turns.hpp"

#include <gtest/gtest.h>

namespace postrider {
namespace {

/// Everybody may have so many servants.
auto at_most(std::size_t count) {
  return [count](const std::string&) { return count; };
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
  line.done("slow");
  EXPECT_EQ(line.take(at_most(1))->what, 1);
  EXPECT_FALSE(line.take(at_most(1)));
  line.done("slow");
  EXPECT_EQ(line.take(at_most(1))->what, 2);
  line.done("nobody");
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
  EXPECT_TRUE(room.take("a"));
}

} // namespace
} // namespace postrider
