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

TEST(Redaction, FindsAnEscapedSecret) {
  for (const std::string echo :
       {R"(a\/b+c=\"&)", R"(a/b\u002Bc\u003d\u0022\u0026)",
        "a%2Fb%2bc%3D%22%26", "a&#47;b&#x2B;c=&quot;&amp;"})
    EXPECT_EQ(without("%41 " + echo + " \\/", "a/b+c=\"&"), "%41 ******** \\/");
  EXPECT_EQ(without(R"(p\u00e4ss!)", "päss"), "********!");
  EXPECT_EQ(without("50%25 a%41bc.", "a%41bc"), "50%25 ********.");
}

TEST(Redaction, LeavesMalformedEscapesAlone) {
  for (const std::string text : {"abc %", "abc %4", "abc \\", "abc \\u00",
                                 "ab \\ud800", "abc &#;", "ab &#x;", "abc &#"})
    EXPECT_EQ(without(text, "TOP-1"), text);
}

TEST(Redaction, FindsTheLongStartOfASecret) {
  const std::string secret = "0123456789abcdefghij";
  EXPECT_EQ(without("0123456789abcdef... is bad", secret), "******** is bad");
  EXPECT_EQ(without("'0123456789abcdefXYZ'", secret), "'********'");
  EXPECT_EQ(without(secret + ".x", secret), "********.x");
  EXPECT_EQ(without("0123456789abcde...", secret), "0123456789abcde...");
}

TEST(Redaction, PrefersTheLongestOfSeveralSecrets) {
  std::string text = "open sesame, sesame, open seal, open sesamx.";
  redact(text, {"sesame", "open", "open sesame", "open sea!", "", "e"});
  EXPECT_EQ(text, "********, ********, ******** seal, ******** sesamx.");
}

TEST(Redaction, KnowsThePartsOfAHeaderValue) {
  using parts = std::vector<std::string_view>;
  EXPECT_EQ(secret_parts("dG9rZW4="), parts{"dG9rZW4="});
  EXPECT_EQ(secret_parts("Bearer abc"), (parts{"Bearer abc", "abc"}));
  EXPECT_EQ(secret_parts("id=12345678;lang=en"),
            (parts{"id=12345678;lang=en", "12345678"}));
}

} // namespace
} // namespace postrider
