#include "core/schema/portable_pattern.hpp"

#include "core/schema/automaton_builder.hpp"

#include <gtest/gtest.h>
#include <re2/re2.h>

#include <algorithm>
#include <string>

namespace postrider {
namespace {

bool automata_match(const std::string& pattern, const std::string& text) {
  pattern_budget budget;
  return std::ranges::all_of(
      build_automata(parse_pattern(pattern, budget), budget),
      [&](const auto& one) { return one.matches(text); });
}

std::optional<std::string> portable_text(const std::string& pattern) {
  pattern_budget budget;
  return portable_pattern(parse_pattern(pattern, budget));
}

bool matches(const std::string& pattern, const std::string& text) {
  const bool found =
      re2::RE2::PartialMatch(text, portable_text(pattern).value());
  EXPECT_EQ(automata_match(pattern, text), found) << pattern;
  return found;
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

TEST(PortablePattern, AcceptsLenientSyntax) {
  EXPECT_TRUE(matches("^{a}]$", "{a}]"));
  EXPECT_TRUE(matches("^[\\w-.]+$", "a-b."));
  EXPECT_TRUE(matches("^\\ud83d\\ude00\\u{1f600}\\cJ$", "😀😀\n"));
  EXPECT_TRUE(matches("(?is)\\A(?P<n>ä).\\Z", "Ä\n"));
  EXPECT_FALSE(matches("(?i)[^a]", "A"));
}

TEST(PortablePattern, LeavesTheRestToAutomata) {
  for (const auto* pattern :
       {"(?=a)", "\\ba", "a{256}", "\\p{L}", "[]", "(^|a){9}"})
    EXPECT_FALSE(portable_text(pattern)) << pattern;
  EXPECT_TRUE(automata_match("(?<!\\.git)$", "a.gif"));
  EXPECT_FALSE(automata_match("(?<!\\.git)$", "a.git"));
  EXPECT_TRUE(automata_match("a\\B", "ab"));
  EXPECT_FALSE(automata_match("a\\B", "a-"));
}

TEST(PortablePattern, RefusesInvalidAndCostlyPatterns) {
  for (const auto* pattern :
       {"(a)\\1", "a**", "*a", "a++", "(a", "a)", "[a", "[b-a]", "a{,3}",
        "a{3,2}", "\\", "\\p{Nothing}", "\\u12", "^*", "[[:alpha:]]",
        "(?<=ab)(?=cd)", "(((a{99}){99}){99})"})
    EXPECT_THROW(automata_match(pattern, ""), pattern_error) << pattern;
  EXPECT_THROW(portable_text(std::string(40, '(') + std::string(40, ')')),
               pattern_error);
}

// A payload of 100 000 bytes against this pattern ends a process that leaves
// it to std::regex.
TEST(PortablePattern, IsMatchedWithoutRecursion) {
  EXPECT_TRUE(matches("^(a|b)*$", std::string(1'000'000, 'a')));
  EXPECT_FALSE(matches("^(a+)+$", std::string(100'000, 'a') + '!'));
}

} // namespace
} // namespace postrider
