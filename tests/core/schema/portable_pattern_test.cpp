#include "core/schema/portable_pattern.hpp"

#include <gtest/gtest.h>
#include <re2/re2.h>

#include <string>

namespace postrider {
namespace {

bool matches(const std::string& pattern, const std::string& text) {
  const auto translated = translate_pattern(pattern);
  EXPECT_TRUE(translated.fault.empty()) << pattern << ": " << translated.fault;
  return re2::RE2::PartialMatch(text, translated.text);
}

TEST(PortablePattern, MeansWhatEcmaScriptMeans) {
  EXPECT_TRUE(matches("^[A-Z]{2}\\d+$", "AB12"));
  EXPECT_FALSE(matches("^[A-Z]{2}\\d+$", "AB12\n"));
  EXPECT_FALSE(matches("^\\d$", "٣")); // a digit, but not of \d
  EXPECT_TRUE(matches("^a.c$", "aäc"));
  EXPECT_FALSE(matches("a.c", "a\nc"));
  EXPECT_TRUE(matches("^[^a]$", "\n"));
  EXPECT_TRUE(matches("^\\s$", "\u00a0"));
  EXPECT_TRUE(matches("^(?:a|bc)*?$", "abca"));
  EXPECT_TRUE(matches("^[\\w.\\-]+@x\\/y$", "a-b.c@x/y"));
  EXPECT_TRUE(matches("^[a\\-z]$", "-"));
  EXPECT_FALSE(matches("^[a\\-z]$", "m"));
  EXPECT_TRUE(matches("^\\u00e4\\x41$", "äA"));
  EXPECT_TRUE(matches("a{2,3}$", "aaaa"));
  EXPECT_TRUE(matches("", "anything"));
}

TEST(PortablePattern, RefusesWhatIsNotTheSameEverywhere) {
  for (const auto* pattern :
       {"(?=a)",   "(?!a)",  "(?<n>a)", "(a)\\1",
        "\\bword", "a**",    "*a",      "a++",
        "(a",      "a)",     "[a",      "[]",
        "[b-a]",   "[\\D]",  "[\\d-z]", "a{,3}",
        "a{3,2}",  "a{256}", "a{",      "}",
        "]",       "\\",     "\\p{L}",  "\\u12",
        "\\ud800", "\\x00",  "^*",      "(((a{99}){99}){99})",
        "\\cA",    "[a\\b]"})
    EXPECT_FALSE(translate_pattern(pattern).fault.empty()) << pattern;
  EXPECT_FALSE(translate_pattern(std::string(40, '(') + std::string(40, ')'))
                   .fault.empty());
  EXPECT_FALSE(translate_pattern(std::string(1'100, 'a')).fault.empty());
}

// A payload of 100 000 bytes against this pattern ends a process that leaves
// it to std::regex.
TEST(PortablePattern, IsMatchedWithoutRecursion) {
  EXPECT_TRUE(matches("^(a|b)*$", std::string(1'000'000, 'a')));
  EXPECT_FALSE(matches("^(a+)+$", std::string(100'000, 'a') + '!'));
}

} // namespace
} // namespace postrider
