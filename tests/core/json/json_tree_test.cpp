#include "core/json/json_tree.hpp"

#include <gtest/gtest.h>

#include <string>

namespace postrider {
namespace {

using type = json_node::type;

TEST(JsonTree, HoldsMembersAsJsonbDoes) {
  const json_tree tree{R"( {"bb": 1, "a" : [true,null, "x"], "c":{}, "a":2} )"};
  ASSERT_TRUE(tree.fits());
  const auto& root = tree.root();
  ASSERT_EQ(root.items.size(), 3u);
  EXPECT_EQ(root.items[0].name, "a");
  EXPECT_EQ(root.items[1].name, "c");
  EXPECT_EQ(root.items[2].name, "bb");
  EXPECT_EQ(root.find("a")->text, "2"); // the latter
  EXPECT_EQ(root.find("c")->what, type::object);
  EXPECT_EQ(root.find("d"), nullptr);
}

TEST(JsonTree, UnescapesTextsAndKeepsWhatWasWritten) {
  const json_tree tree{R"(["a\"b\\", "\u00e4\ud83d\ude00", "\n\/", "plain"])"};
  ASSERT_TRUE(tree.fits());
  const auto& items = tree.root().items;
  ASSERT_EQ(items.size(), 4u);
  EXPECT_EQ(items[0].text, "a\"b\\");
  EXPECT_EQ(items[0].raw, R"("a\"b\\")");
  EXPECT_EQ(items[1].text, "ä😀");
  EXPECT_EQ(items[2].text, "\n/");
  EXPECT_EQ(items[3].text, "plain");
}

TEST(JsonTree, SaysWhatJsonbCouldNotHold) {
  for (const auto* text : {R"("a\u0000")", R"("\ud800")", R"("\ud800\u0041")",
                           R"({"\udc00":1})", R"([1,[1e200000]])"})
    EXPECT_FALSE(json_tree{text}.fits()) << text;
}

TEST(JsonTree, NeverReadsBeyondWhatIsNoJson) {
  const std::string good = R"({"a\n": [1, "b\u00e4", {"c": null}], "d": -1e5})";
  for (std::size_t size = 0; size < good.size(); ++size)
    EXPECT_FALSE(json_tree{std::string_view{good}.substr(0, size)}.fits())
        << size;
  for (const auto* text : {"", "]", "{]", "{\"a\"", ",", "\"\\", "\"\\u12"})
    json_tree{text}.fits();
}

TEST(JsonTree, ComparesDeeplyAndByValue) {
  const auto equal = [](const char* a, const char* b) {
    const json_tree left{a};
    const json_tree right{b};
    return compare(left.root(), right.root()) == 0;
  };
  EXPECT_TRUE(equal(R"({"a":1.0,"b":["x"]})", R"({"b":["\u0078"],"a":1})"));
  EXPECT_FALSE(equal(R"({"a":1})", R"({"b":1})"));
  EXPECT_FALSE(equal("[1,2]", "[2,1]"));
  EXPECT_FALSE(equal("\"1\"", "1"));
  EXPECT_FALSE(equal("true", "false"));
}

} // namespace
} // namespace postrider
