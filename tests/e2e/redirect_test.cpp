#include "tests/e2e/platform.hpp"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

namespace postrider::testing {
namespace {

TEST(Redirect, IsShownWithoutSecretsAndNeverFollowed) {
  receiver shop{[](const arrival& got) {
    return answer(308, "moved", {{"Location", "/new?t=" + got.find("X-Key")}});
  }};
  platform here;
  here.start();
  here.tenant();
  const auto endpoint = here.endpoint(
      shop.url("/old"), "*", R"("headers":{"X-Key":"0123456789abcdefgh"})");
  here.send("a.b", "{}");
  ASSERT_TRUE(here.settled());
  const auto stored =
      nlohmann::json::parse(here.call("GET", "/v1/attempts").body)
          .at("data")
          .at(0);
  const auto tested = nlohmann::json::parse(
      here.call("POST", "/v1/endpoints/" + endpoint + "/test", "{}").body);
  for (const auto& shown : {stored, tested}) {
    EXPECT_EQ(shown.value("detail", ""),
              R"(the redirect to "/new?t=********" was not followed)");
    EXPECT_EQ(shown.at("response").at("body_excerpt"), "moved");
  }
  ASSERT_EQ(shop.arrivals().size(), 2U);
  for (const auto& got : shop.arrivals())
    EXPECT_EQ(got.target, "/old");
}

} // namespace
} // namespace postrider::testing
