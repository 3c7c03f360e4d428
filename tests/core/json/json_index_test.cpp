#include "tests/support/json_agreement.hpp"

#include <gtest/gtest.h>

#include <array>
#include <random>

namespace postrider::api {
namespace {

TEST(JsonIndex, FindsTheLastFieldOfANameAndElementsByIndex) {
  const std::string text = R"({"a":1,"b":{"a":2},"\u0061" : [[0], 1.50 ]})";
  const json_index index{text};
  ASSERT_TRUE(index.root());
  const auto* list = index.root()->child("a");
  ASSERT_TRUE(list && list->child("1"));
  EXPECT_EQ(list->child("1")->text(), "1.50");
  EXPECT_FALSE(list->child("1")->child("0"));
  for (const auto* step : {"2", "-1", "", "0x", "99999999999999999999"})
    EXPECT_FALSE(list->child(step)) << step;
}

TEST(JsonIndex, DoesNotRecurse) {
  const auto text = std::string(100'000, '[') + std::string(100'000, ']');
  EXPECT_TRUE(json_index{text}.root());
}

TEST(JsonIndex, AgreesWithSimdjsonAfterAnyChangeOfOneByte) {
  for (const std::string valid :
       {R"( {"k\u00eF":[-10.5e+3,0,true,false,null],"é, and a \"b\"":{}})",
        "\xef\xbb\xbf\"\\ud800\"", "1E999"}) {
    ASSERT_TRUE(json_index{valid}.root()) << valid;
    for (std::size_t at = 0; at <= valid.size(); ++at) {
      ASSERT_PRED1(parsers_agree, valid.substr(0, at));
      for (int byte = 0; byte < 256; ++byte)
        ASSERT_PRED1(parsers_agree, std::string{valid}.replace(
                                        at, 1, 1, static_cast<char>(byte)));
    }
  }
}

TEST(JsonIndex, AgreesWithSimdjsonOnRandomTokens) {
  constexpr std::array tokens{"{",     "}",        "[",       "]", "]",
                              ",",     ":",        " ",       "1", "{}",
                              R"("")", R"({"a":)", R"(,"b":)"};
  std::seed_seq seed{7};
  std::mt19937 random{seed};
  int accepted = 0;
  for (int round = 0; round < 20'000; ++round) {
    std::string text = "[";
    for (auto count = 1 + random() % 6; count > 0; --count)
      text += tokens[random() % tokens.size()];
    text += ']';
    ASSERT_PRED1(parsers_agree, text);
    accepted += json_index{text}.root() ? 1 : 0;
  }
  EXPECT_GT(accepted, 500);
}

} // namespace
} // namespace postrider::api
