#include "core/http/url.hpp"

#include "core/http/address.hpp"
#include "tests/support/forbidden_urls.hpp"

#include <gtest/gtest.h>

#include <string>

namespace postrider {
namespace {

std::string complaint_about(std::string_view text) {
  const auto result = parse_url(text);
  const auto* fault = std::get_if<url_fault>(&result);
  return fault ? fault->what : "";
}

url parsed(std::string_view text) {
  const auto result = parse_url(text);
  EXPECT_TRUE(std::holds_alternative<url>(result))
      << text << ": " << complaint_about(text);
  return std::holds_alternative<url>(result) ? std::get<url>(result) : url{};
}

TEST(Url, TakesTheTargetExactlyAsWritten) {
  // URL-05, ING-09
  EXPECT_EQ(
      parsed("https://hook.example.com/a%3Ab/%E2%82%AC?x=%2F&y=a+b").target,
      "/a%3Ab/%E2%82%AC?x=%2F&y=a+b");
  EXPECT_EQ(parsed("https://hook.example.com").target, "/");
  EXPECT_EQ(parsed("https://hook.example.com?x=1").target, "/?x=1");
  EXPECT_EQ(parsed("https://hook.example.com/a?").target, "/a?");
  EXPECT_EQ(parsed("https://hook.example.com//a/../b/./").target,
            "//a/../b/./");
  EXPECT_EQ(parsed("http://h.example/a@b:c?d=/?e").target, "/a@b:c?d=/?e");
}

TEST(Url, FillsInThePortAndNormalisesTheHost) {
  EXPECT_EQ(parsed("HTTP://EXAMPLE.COM/"),
            (url{false, "example.com", false, 80, "/"}));
  EXPECT_EQ(parsed("https://Example.com.:8443/"), // URL-02
            (url{true, "example.com", false, 8443, "/"}));
  EXPECT_EQ(parsed("https://my_hook.example.com/in").host, // URL-03
            "my_hook.example.com");
  EXPECT_EQ(parsed("http://1.2.3.4/"), (url{false, "1.2.3.4", true, 80, "/"}));
  EXPECT_EQ(parsed("http://[2606:4700:0:0::1]:81/"),
            (url{false, "2606:4700::1", true, 81, "/"}));
}

TEST(Url, WritesTheAuthorityForTheHostHeader) {
  EXPECT_EQ(parsed("http://a.example:80/").authority(), "a.example");
  EXPECT_EQ(parsed("https://a.example:443/").authority(), "a.example");
  EXPECT_EQ(parsed("https://a.example:80/").authority(), "a.example:80");
  EXPECT_EQ(parsed("http://[2606::1]:81/").authority(), "[2606::1]:81");
  EXPECT_EQ(parsed("http://[2606::1]/").authority(), "[2606::1]");
}

TEST(Url, ConvertsInternationalisedNames) {
  EXPECT_EQ(parsed("https://b\xc3\xbc"
                   "cher.example/x?y")
                .host,
            "xn--bcher-kva.example");
  EXPECT_EQ(parsed("https://B\xc3\xbc"
                   "CHER.Example:444")
                .port,
            444);
  EXPECT_EQ(parsed("https://xn--bcher-kva.example/").host,
            "xn--bcher-kva.example");
  EXPECT_NE(complaint_about("https://example.com/\xc3\xbc"), "");
  EXPECT_NE(complaint_about("https://b\xc3\xbc.example/\xc3\xbc"), "");
  EXPECT_NE(complaint_about("https://b\xc3.example/"), "");
}

TEST(Url, SaysWhatIsWrong) {
  EXPECT_NE(complaint_about("ftp://example.com/").find("http or https"),
            std::string::npos);
  EXPECT_NE(
      complaint_about("https://user:pw@hook.example.com/in").find("password"),
      std::string::npos);
  EXPECT_NE(complaint_about("https://hook.example.com/#frag").find("fragment"),
            std::string::npos);
  EXPECT_NE(complaint_about("http://example.com:65536/").find("1 to 65535"),
            std::string::npos);
  EXPECT_NE(complaint_about("http://2130706433/").find("IPv4"),
            std::string::npos);
  EXPECT_NE(complaint_about("http://a b/").find("space"), std::string::npos);
  // No secret of the URL is repeated to whoever reads the message (SIG-10).
  EXPECT_EQ(complaint_about("https://u:s3cret@a.example/").find("s3cret"),
            std::string::npos);
}

TEST(Url, KnowsNamesThatThePublicDnsDoesNotHave) { // vector 6.1.8, ING-09
  for (const auto text : testing::local_urls)
    EXPECT_TRUE(parsed(text).local_name()) << text;
  EXPECT_FALSE(parsed("http://example.com/").local_name());
  EXPECT_FALSE(parsed("http://[::1]/").local_name());
}

// URL-08, RELIABILITY 6.1, vectors 1 to 14: refused by the parser.
TEST(Url, RefusesWhatTwoReadersCouldTakeDifferently) {
  for (const auto text : testing::unreadable_urls)
    EXPECT_NE(complaint_about(text), "") << text;
}

// RELIABILITY 6.1, vectors 1 to 9: well-formed, refused by the guard.
TEST(Url, LeavesWellFormedLiteralsToTheGuard) {
  const address_guard guard;
  for (const auto text : testing::inner_urls) {
    const auto target = parsed(text);
    ASSERT_TRUE(target.literal) << text;
    EXPECT_TRUE(guard.refuse({parse_ip(target.host).value()})) << text;
  }
}

TEST(Url, BoundsItsLength) { // vector 6.1.17
  const std::string label(63, 'a');
  const auto host = label + '.' + label + '.' + label + '.';
  EXPECT_EQ(complaint_about("http://" + host + std::string(61, 'b') + "/"), "");
  EXPECT_NE(complaint_about("http://" + host + std::string(62, 'b') + "/"), "");
  EXPECT_NE(complaint_about("http://" + label + "a.example/"), "");
  const std::string base = "http://example.com/";
  EXPECT_EQ(complaint_about(base + std::string(2048 - base.size(), 'x')), "");
  EXPECT_NE(complaint_about(base + std::string(2049 - base.size(), 'x')), "");
  EXPECT_NE(complaint_about(base + std::string(65'537, 'x')), "");
}

} // namespace
} // namespace postrider
