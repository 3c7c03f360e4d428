#include "store/ingest/route_cache.hpp"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace postrider {
namespace {

using namespace std::chrono_literals;
using store::route_cache;

class RouteCache : public ::testing::Test {
protected:
  RouteCache() { cache_.update(5, std::nullopt, now_); }

  void add(const std::string& tenant, const std::string& type,
           std::int64_t version = 5) {
    cache_.add(version, {tenant, type, ""}, routes_);
  }
  route_cache::found find(const std::string& tenant, const std::string& type,
                          const std::string& original_type = "") const {
    return cache_.find(
        std::vector<route_cache::key>{{tenant, type, original_type}});
  }
  bool has(const std::string& tenant, const std::string& type = "a") const {
    return find(tenant, type).by_key[0] != nullptr;
  }

  route_cache::time_point now_{24h};
  route_cache::routes routes_ =
      std::make_shared<const std::vector<route_cache::route>>(1);
  route_cache cache_;
};

TEST_F(RouteCache, TellsBothNamesOfATypeApart) {
  add("t", "ab");
  EXPECT_TRUE(has("t", "ab"));
  EXPECT_EQ(find("t", "a", "b").missing.size(), 1u);
  EXPECT_EQ(find("t", "ab", "c").missing.size(), 1u);
}

TEST_F(RouteCache, DropsOnlyTheTenantsThatChanged) {
  add("t", "a");
  add("u", "a");
  cache_.note_version(5, now_);
  EXPECT_FALSE(cache_.outdated_since(now_));
  cache_.note_version(7, now_);
  EXPECT_EQ(cache_.outdated_since(now_), 5);
  cache_.update(7, std::vector<std::string>{"t"}, now_);
  EXPECT_FALSE(has("t"));
  EXPECT_TRUE(has("u"));
  cache_.update(8, std::nullopt, now_);
  EXPECT_EQ(cache_.bytes(), 0u);
}

TEST_F(RouteCache, RefusesRoutesThatWereReadBeforeAnUpdate) {
  cache_.update(7, std::vector<std::string>{"t"}, now_);
  add("t", "a", 5);
  EXPECT_FALSE(has("t"));
  cache_.update(6, std::nullopt, now_);
  EXPECT_EQ(find("t", "a").version, 7);
}

TEST_F(RouteCache, ExpiresUnlessItsVersionIsSeen) {
  add("t", "a");
  cache_.note_version(5, now_ + 50min);
  cache_.note_version(6, now_ + 100min);
  cache_.outdated_since(now_ + 100min);
  EXPECT_TRUE(has("t"));
  cache_.outdated_since(now_ + 120min);
  EXPECT_FALSE(has("t"));
}

TEST_F(RouteCache, LimitsATenantAndTheTotal) {
  add("other", "a");
  for (int i = 0; i < 5'000; ++i)
    add("t", std::to_string(i));
  EXPECT_LT(cache_.bytes(), route_cache::max_tenant_bytes + 2'000);
  EXPECT_TRUE(find("t", "new").missing.empty());
  EXPECT_TRUE(has("other"));
  const std::string long_type(255, 'x');
  for (int i = 0; i < 60'000; ++i)
    add(std::to_string(i), long_type);
  EXPECT_LT(cache_.bytes(), route_cache::max_bytes);
  EXPECT_TRUE(has("59999", long_type));
}

} // namespace
} // namespace postrider
