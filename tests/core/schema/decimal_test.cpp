#include "core/schema/decimal.hpp"

#include <gtest/gtest.h>

#include <string>

namespace postrider {
namespace {

std::strong_ordering order(const char* a, const char* b) {
  return decimal{a} <=> decimal{b};
}

TEST(Decimal, ComparesByValueAndNotByWriting) {
  for (const auto* same : {"120", "120.0", "1.2e2", "12E+1", "0.120e3"})
    EXPECT_EQ(decimal{same}, decimal{"120"}) << same;
  for (const auto* zero : {"0", "-0", "0.00", "0e5"})
    EXPECT_EQ(decimal{zero}, decimal{"0"}) << zero;
  const char* rising[] = {"-1e3",
                          "-10.5",
                          "-10.25",
                          "-2",
                          "-0.1",
                          "0",
                          "1e-9",
                          "0.0999",
                          "0.1",
                          "0.11",
                          "9",
                          "10",
                          "9007199254740992",
                          "9007199254740993",
                          "1e400"};
  for (std::size_t i = 1; i < std::size(rising); ++i) {
    EXPECT_TRUE(order(rising[i - 1], rising[i]) < 0) << rising[i];
    EXPECT_TRUE(order(rising[i], rising[i - 1]) > 0) << rising[i];
  }
}

TEST(Decimal, KnowsWhatIsWhole) {
  for (const auto* whole : {"0", "1", "-17", "1.0", "1.5e1", "1e30", "100"})
    EXPECT_TRUE(decimal{whole}.is_whole()) << whole;
  for (const auto* broken : {"0.5", "1.5", "15e-1", "1e-9", "100.01"})
    EXPECT_FALSE(decimal{broken}.is_whole()) << broken;
}

TEST(Decimal, IsAMultipleExactly) {
  const auto is = [](const char* value, const char* step) {
    return decimal{value}.is_multiple_of(decimal{step});
  };
  EXPECT_TRUE(is("10.50", "0.01"));
  EXPECT_TRUE(is("0.3", "0.1")); // which no double is
  EXPECT_TRUE(is("5", "2.5"));
  EXPECT_TRUE(is("0", "7"));
  EXPECT_TRUE(is("1e300", "1"));
  EXPECT_TRUE(is("-21", "7"));
  EXPECT_TRUE(is("123456789012345678901234567890", "10"));
  EXPECT_FALSE(is("10.505", "0.01"));
  EXPECT_FALSE(is("25", "10"));
  EXPECT_FALSE(is("7.5", "5"));
  EXPECT_FALSE(is("1e300", "7"));
  EXPECT_FALSE(is("123456789012345678901234567891", "10"));
}

TEST(Decimal, FitsWherePostgresqlHasRoom) {
  for (const auto* good : {"1e131071", "1e-16383", "0e200000", "1.5"})
    EXPECT_TRUE(decimal{good}.fits()) << good;
  for (const auto* bad :
       {"1e131072", "1e-16384", "0e-200000", "1e99999999999999999999"})
    EXPECT_FALSE(decimal{bad}.fits()) << bad;
}

} // namespace
} // namespace postrider
