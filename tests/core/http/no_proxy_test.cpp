#include "core/http/no_proxy.hpp"

#include "core/http/url.hpp"

#include <gtest/gtest.h>

#include <random>

namespace postrider {
namespace {

bool matches(std::string_view entry, const std::string& authority) {
  const no_proxy_list list{parse_no_proxy_entry(entry).value()};
  const auto where = std::get<url>(parse_url("https://" + authority));
  const auto address = parse_ip(where.host);
  return exempts(list, where.host, where.port)
         || (address && exempts(list, *address, where.port));
}

TEST(NoProxy, MatchesAsPeopleWriteIt) {
  struct row {
    const char* entry;
    const char* inside;
    const char* outside;
  };
  for (const auto& [entry, inside, outside] : std::initializer_list<row>{
           {"example.com", "example.com", "notexample.com"},
           {"Example.COM.", "a.b.example.com", "example.com.evil.example"},
           {".example.com", "example.com", "com"},
           {"*.example.com", "a.example.com:8443", "aexample.com"},
           {"bücher.example", "xn--bcher-kva.example", "bucher.example"},
           {"example.com:8443", "example.com:8443", "example.com"},
           {"example.com:80", "example.com:80", "example.com"},
           {"10.0.0.0/8", "10.9.8.7", "11.0.0.1"},
           {"10.0.0.1", "10.0.0.1:8443", "110.0.0.1"},
           {"10.0.0.1:443", "10.0.0.1", "10.0.0.1:8443"},
           {"::1", "[0::1]", "[::2]"},
           {"[::1]", "[::1]", "[::2]"},
           {"[::1]:8443", "[::1]:8443", "[::1]"},
           {"FD00::/8", "[fd12::1]", "[fe00::1]"}}) {
    EXPECT_TRUE(matches(entry, inside)) << entry;
    EXPECT_FALSE(matches(entry, outside)) << entry;
  }
  EXPECT_TRUE(matches("*", "example.com"));
  EXPECT_TRUE(matches("*", "[::1]"));
}

TEST(NoProxy, RefusesWhatItWouldMisread) {
  for (const auto* text :
       {"", ".", "*.", "10.*", "10.0.", ".0.0.1", ".10.0.0.1", "10.0.0.0/33",
        "a*.example", "http://example.com", "example.com/", "example.com?",
        "me@example.com", "example.com:", "example.com:0", "<local>"})
    EXPECT_FALSE(parse_no_proxy_entry(text)) << text;
}

TEST(NoProxy, ADomainMatchesWholeLabelsOnly) {
  std::mt19937 random{82}; // NOLINT(cert-msc*)
  const auto labels = [&random] {
    std::vector<std::string> all(1 + random() % 3);
    for (auto& each : all)
      each = std::array{"a", "b", "ab", "a-b"}[random() % 4];
    return all;
  };
  const auto joined = [](const std::vector<std::string>& all) {
    std::string name;
    for (const auto& each : all)
      name += each + '.';
    return name;
  };
  for (int round = 0; round < 2'000; ++round) {
    const auto domain = labels();
    const auto host = labels();
    const bool is_suffix =
        host.size() >= domain.size()
        && std::equal(domain.rbegin(), domain.rend(), host.rbegin());
    ASSERT_EQ(matches(joined(domain), joined(host)), is_suffix)
        << joined(domain) << ' ' << joined(host);
  }
}

} // namespace
} // namespace postrider
