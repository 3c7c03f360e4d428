#include "core/ordering/endpoint_turns.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <random>

namespace postrider {
namespace {

using endpoint_ids = std::vector<std::int64_t>;

endpoint_ids serve(endpoint_turns& turns, std::size_t count) {
  auto next = turns.next([](std::int64_t) { return std::uint64_t{0}; });
  next.resize(std::min(next.size(), count));
  turns.served(next);
  return next;
}

TEST(EndpointTurns, GivesATenantNothingForHavingThousands) {
  endpoint_turns turns;
  for (std::int64_t endpoint = 1; endpoint <= 5'000; ++endpoint)
    turns.add(endpoint, 1);
  turns.add(9'000, 2);
  EXPECT_EQ(serve(turns, 3), (endpoint_ids{1, 9'000, 2}));
  EXPECT_EQ(serve(turns, 3), (endpoint_ids{3, 9'000, 4}));
  turns.add(4'000, 3);
  turns.remove(9'000);
  EXPECT_EQ(serve(turns, 2), (endpoint_ids{4'000, 5}));
}

TEST(EndpointTurns, PrefersLessProgressAndSkipsThoseThatCannotBeRead) {
  endpoint_turns turns;
  for (const std::int64_t endpoint : {1, 2, 3})
    turns.add(endpoint, 1);
  turns.add(4, 2);
  const auto progress = [](std::int64_t id) -> std::optional<std::uint64_t> {
    if (id == 2)
      return std::nullopt;
    return 10 - id;
  };
  EXPECT_EQ(turns.next(progress), (endpoint_ids{4, 3, 1}));
}

TEST(EndpointTurns, ServesEveryEndpointWithinABoundedNumberOfTurns) {
  for (unsigned seed = 1; seed <= 10; ++seed) {
    std::mt19937 dice{seed};
    const std::size_t tenants = 1 + dice() % 40;
    const std::size_t batch = 5 + dice() % 100;
    endpoint_turns turns;
    std::set<std::int64_t> waiting;
    std::map<std::uint64_t, std::size_t> sizes;
    for (std::int64_t endpoint = 1; endpoint <= 1'500; ++endpoint) {
      const auto tenant = std::min(dice() % tenants, dice() % tenants);
      turns.add(endpoint, tenant);
      waiting.insert(endpoint);
      ++sizes[tenant];
    }
    const auto largest = std::ranges::max_element(sizes, {}, [](auto one) {
                           return one.second;
                         })->second;
    const auto bound = 2 * largest * tenants / batch + tenants;
    for (std::size_t turn = 0; turn < bound && !waiting.empty(); ++turn)
      for (const auto endpoint : serve(turns, batch))
        waiting.erase(endpoint);
    EXPECT_EQ(waiting.size(), 0U) << "seed " << seed;
  }
}

} // namespace
} // namespace postrider
