#include "api/common/trail.hpp"

#include <gtest/gtest.h>

namespace postrider::api {
namespace {

TEST(Trail, LeadsBackOverTheSamePages) {
  const trail first;
  EXPECT_TRUE(first.first());
  const auto third = first.next("b").next(std::string("\0\xff", 2));
  const auto read = trail::parse(third.text());
  ASSERT_TRUE(read);
  EXPECT_EQ(read->key(), std::string("\0\xff", 2));
  EXPECT_EQ(read->previous().key(), "b");
  EXPECT_FALSE(read->previous().first());
  EXPECT_TRUE(read->previous().previous().first());
  EXPECT_TRUE(trail::parse(first.text())->first());
}

TEST(Trail, IsBoundedAndEndsAtTheFirstPage) {
  trail far;
  for (int i = 1; i <= 1'000; ++i)
    far = far.next(std::to_string(i));
  EXPECT_LT(far.text().size(), 200u);
  int back = 0;
  for (; !far.first(); far = far.previous())
    ++back;
  EXPECT_EQ(back, 32);
}

TEST(Trail, IsNoOtherText) {
  EXPECT_FALSE(trail::parse(""));
  EXPECT_FALSE(trail::parse("\x05"
                            "abc"));
  EXPECT_FALSE(trail::parse(std::string(33, '\0')));
}

} // namespace
} // namespace postrider::api
