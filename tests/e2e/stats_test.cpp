#include "tests/e2e/platform.hpp"

#include "tests/support/eventually.hpp"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include <atomic>

namespace postrider::testing {
namespace {

TEST(Stats, CountWhatANodeHasDelivered) {
  std::atomic<int> requests{0};
  // Each third fails once. Retries succeed, or one could exhaust its schedule.
  receiver shop{[&](const arrival& one) {
    const bool first = one.find("X-Postrider-Attempt") == "0";
    return answer(++requests % 3 == 0 && first ? 503 : 204);
  }};
  platform here;
  here.start();
  here.tenant();
  const auto to = here.endpoint(shop.url(), "*",
                                R"("retry":"20ms 20ms","ordering":"none")");
  for (int i = 0; i < 10; ++i)
    here.send("a.b", "1");
  ASSERT_TRUE(here.settled());
  nlohmann::json said;
  EXPECT_TRUE(eventually(
      [&] {
        said = nlohmann::json::parse(
            here.call("GET", "/v1/endpoints/" + to + "/stats?window=1h").body);
        return said.at("deliveries").at("succeeded") == 10;
      },
      std::chrono::seconds{30}))
      << said;
  EXPECT_EQ(said.at("retries"), requests - 10);
  EXPECT_TRUE(said.at("duration_ms").at("p99").is_number());
  const auto all =
      nlohmann::json::parse(here.call("GET", "/v1/series?step=24h").body);
  int sum = 0;
  for (const auto& one : all.at("series").at("succeeded"))
    sum += one.get<int>();
  EXPECT_EQ(sum, 10);
}

} // namespace
} // namespace postrider::testing
