#include "config/show.hpp"
#include "tests/config/scratch.hpp"

namespace postrider {
namespace {

using ProxyKeys = testing::scratch;

TEST_F(ProxyKeys, FlagsAreReadAsPeopleWriteThem) {
  EXPECT_FALSE(good("").http.search_domains);
  EXPECT_TRUE(good("[http]\nsearch_domains = true").http.search_domains);
  EXPECT_FALSE(good("[http]\nsearch_domains = false").http.search_domains);
  EXPECT_EQ(only("[http]\nsearch_domains = \"maybe\"").what,
            "http.search_domains: \"maybe\" is not true or false");
  for (const auto* text : {"true", " TRUE\r\n", "\"true\"", "on", "1"}) {
    variables["POSTRIDER_HTTP__SEARCH_DOMAINS"] = text;
    EXPECT_TRUE(good("").http.search_domains) << text;
  }
  EXPECT_NE(config::show(read("")).find("search_domains = true "),
            std::string::npos);
}

TEST_F(ProxyKeys, NoProxyIsAListOrAString) {
  const std::vector<std::string> both{"[::1]", "[::2]"};
  for (const std::string text :
       {R"(["[::1]", "[::2]"])", R"("[::1],[::2]")", R"(" [::1] , [::2],")",
        R"("[::1] [::2]")", R"(["[::1],[::2]"])"})
    EXPECT_EQ(good("[http]\nno_proxy = " + text).http.no_proxy, both) << text;
  for (const auto* text : {"[::1],[::2]", "'[::1], [::2]'\r\n", "[::1] [::2]",
                           R"(["[::1]", "[::2]"])"}) {
    variables["POSTRIDER_HTTP__NO_PROXY"] = text;
    EXPECT_EQ(good("").http.no_proxy, both) << text;
  }
  for (const auto* text : {"", "[]"}) {
    variables["POSTRIDER_HTTP__NO_PROXY"] = text;
    EXPECT_TRUE(good("").http.no_proxy.empty());
  }
}

TEST_F(ProxyKeys, ABadNoProxyEntryIsNamed) {
  EXPECT_TRUE(only("[http]\nno_proxy = [\"a.example\", \"10.*\"]")
                  .what.starts_with("http.no_proxy[1]: \"10.*\" is not a"));
  EXPECT_EQ(only("[http]\nno_proxy = \"me:hunter2@a\"").what.find("hunter2"),
            std::string::npos);
  std::string many;
  for (int i = 0; i <= 1'000; ++i)
    many += "a,";
  EXPECT_EQ(only("[http]\nno_proxy = \"" + many + '"').what,
            "http.no_proxy: has more than 1000 entries");
}

TEST_F(ProxyKeys, AResolvingProxyIsSaidToBeResponsible) {
  const std::string resolves = "[http]\nproxy_resolves = true\n";
  const auto alone = read(resolves).warnings;
  ASSERT_EQ(alone.size(), 1U);
  EXPECT_TRUE(alone[0].what.ends_with("has no effect without http.proxy"));
  const auto used = read(resolves + "proxy = \"http://squid:3128\"").warnings;
  ASSERT_EQ(used.size(), 1U);
  EXPECT_NE(used[0].what.find("proxy is responsible for SSRF protection"),
            std::string::npos);
  EXPECT_TRUE(used[0].advisory);
}

} // namespace
} // namespace postrider
