#include "core/crypto/redaction.hpp"

#include <gtest/gtest.h>

namespace postrider {
namespace {

std::string without(std::string text, std::string_view secret) {
  redact(text, secret);
  return text;
}

// SIG-10: receivers give back what they were sent.
TEST(Redaction, HidesASecretWhereverItStands) {
  EXPECT_EQ(without("bad token TOP-1: TOP-1", "TOP-1"),
            "bad token ********: ********");
  EXPECT_EQ(without("cut off in TOP-", "TOP-1"), "cut off in ********");
  EXPECT_EQ(without("nothing TO", "TOP-1"), "nothing TO");
  EXPECT_EQ(without("", "TOP-1"), "");
  EXPECT_EQ(without("a b c", "b"), "a b c");
  EXPECT_EQ(without("aaaaaaaaa", "aaaa"), "****************a");
}

} // namespace
} // namespace postrider
