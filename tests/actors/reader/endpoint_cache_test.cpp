#include "actors/reader/endpoint_cache.hpp"

#include <gtest/gtest.h>

namespace postrider::actors {
namespace {

endpoint_ptr endpoint_of_size(std::int64_t id, std::size_t bytes,
                              std::int64_t group = 0) {
  auto made = std::make_shared<endpoint>();
  made->id = id;
  made->group = group;
  made->headers = {{"a", std::string(bytes, 'x')}};
  return made;
}

TEST(EndpointCache, DropsUnusedEndpointsOnceManyBytesWereAdded) {
  endpoint_cache cache;
  const auto held = endpoint_of_size(1, 0);
  const auto replaced = endpoint_of_size(2, 0);
  cache.add({held, replaced, endpoint_of_size(3, 0, -1)});
  cache.add({endpoint_of_size(2, 0), endpoint_of_size(4, 31 << 20)});
  cache.trim();
  EXPECT_TRUE(cache.find(4));

  cache.add({endpoint_of_size(5, 2 << 20)});
  cache.trim();
  EXPECT_TRUE(cache.find(1));
  EXPECT_TRUE(cache.find(2)) << "an earlier copy is in use";
  EXPECT_TRUE(cache.find(3)) << "it is in an order group";
  EXPECT_FALSE(cache.find(4));
  EXPECT_FALSE(cache.find(5));
}

} // namespace
} // namespace postrider::actors
