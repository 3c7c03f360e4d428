#include "net/client/dns/dns_cache.hpp"

#include <gtest/gtest.h>

namespace postrider::net::client {
namespace {

using namespace std::chrono_literals;

constexpr dns_cache::time_point epoch{};

lookup_result with_ttl(std::chrono::seconds ttl) {
  return {{ip_address{}}, {}, attempt_error::none, ttl};
}

TEST(DnsCache, KeepsAnEntryForItsTtlUpToTheMaximum) {
  dns_cache cache;
  cache.put("short", with_ttl(5s), epoch);
  cache.put("long", with_ttl(24h), epoch);
  cache.put("zero", with_ttl(0s), epoch);
  EXPECT_TRUE(cache.find("short", epoch + 4999ms));
  EXPECT_FALSE(cache.find("short", epoch + 5s));
  EXPECT_TRUE(cache.find("long", epoch + 299s));
  EXPECT_FALSE(cache.find("long", epoch + 300s));
  EXPECT_FALSE(cache.find("zero", epoch));
  cache.put("short", with_ttl(5s), epoch + 5s);
  EXPECT_TRUE(cache.find("short", epoch + 9s));
}

TEST(DnsCache, EvictsTheEntryThatExpiresFirst) {
  dns_cache cache;
  for (std::size_t i = 0; i <= dns_cache::capacity; ++i)
    cache.put(std::to_string(i), with_ttl(i == 7 ? 5s : 60s), epoch);
  for (std::size_t i = 0; i <= dns_cache::capacity; ++i)
    ASSERT_EQ(cache.find(std::to_string(i), epoch) == nullptr, i == 7) << i;
}

} // namespace
} // namespace postrider::net::client
