#include "tests/e2e/platform.hpp"

#include "core/crypto/signature.hpp"

#include <fmt/core.h>
#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include <atomic>

namespace postrider::testing {
namespace {

using namespace std::chrono_literals;

class Sample : public ::testing::Test {
protected:
  Sample() {
    here.start();
    here.tenant();
    to = here.endpoint(shop.url(), "*", R"("retry":"50ms")");
  }

  nlohmann::json send(const std::string& body = "") {
    const auto got = here.call("POST", "/v1/endpoints/" + to + "/test", body);
    EXPECT_EQ(got.status, 200) << got.body;
    return nlohmann::json::parse(got.body);
  }

  std::atomic<int> status{200};
  receiver shop{[this](const arrival&) { return answer(status, "said so"); }};
  platform here;
  std::string to;
};

// SIG-07: as every delivery, but marked.
TEST_F(Sample, IsSignedAsADeliveryAndMarked) {
  const auto said = send();
  EXPECT_EQ(said.at("outcome"), "succeeded");
  EXPECT_EQ(said.at("status_code"), 200);
  EXPECT_EQ(said.at("response").at("body_excerpt"), "said so");
  ASSERT_EQ(shop.arrivals().size(), 1u);
  const auto got = shop.arrivals().front();
  EXPECT_EQ(got.find("X-Postrider-Test"), "true");
  EXPECT_EQ(got.find("X-Postrider-Event-Id"),
            said.at("event").get<std::string>());
  EXPECT_EQ(got.find("webhook-id"), said.at("webhook_id").get<std::string>());
  EXPECT_TRUE(verify_signature(
      *signing_key::parse(here.secret()), got.find("webhook-id"),
      got.find("webhook-timestamp"), got.find("webhook-signature"), got.body,
      std::chrono::floor<std::chrono::seconds>(
          std::chrono::system_clock::now()),
      60s));
  const auto own = send(
      R"({"type":"order.paid","payload":{"n":  1},"headers":{"X-A":"b"}})");
  EXPECT_EQ(own.at("type"), "order.paid");
  EXPECT_EQ(shop.arrivals().back().body, R"({"n":  1})");
  EXPECT_EQ(shop.arrivals().back().find("X-A"), "b");
  EXPECT_NE(own.at("webhook_id"), said.at("webhook_id").get<std::string>());
}

TEST_F(Sample, CarriesTheOAuthTokenOfItsEndpoint) {
  receiver issuer{[](const arrival&) {
    return answer(200, R"({"access_token":"t1","token_type":"Bearer"})");
  }};
  to = here.endpoint(shop.url(), "*",
                     R"("auth":{"type":"oauth2","client_id":"a",)"
                     R"("client_secret":"b","token_url":")"
                         + issuer.url() + R"("})");
  EXPECT_EQ(send().at("outcome"), "succeeded");
  EXPECT_EQ(shop.arrivals().at(0).find("Authorization"), "Bearer t1");
}

TEST_F(Sample, SaysWhatADeliveryWouldMeetAndLeavesNoTrace) {
  status = 503;
  EXPECT_EQ(here.call("POST", "/v1/endpoints/" + to + "/pause").status, 200);
  auto said = send();
  EXPECT_EQ(said.at("outcome"), "failed");
  EXPECT_EQ(said.at("status_code"), 503);
  EXPECT_EQ(said.at("would_retry"), true);
  status = 400;
  EXPECT_EQ(send().at("would_retry"), false);
  // As it stands now, and by the guard.
  here.sql("update postrider.endpoint set url = 'http://10.1.2.3/' "
           "returning 1");
  said = send();
  EXPECT_EQ(said.at("status_code"), nullptr);
  EXPECT_EQ(said.at("error"), "address_blocked");
  EXPECT_EQ(shop.arrivals().size(), 2u);
  EXPECT_EQ(here.sql("select (select count(*) from postrider.any_attempt) "
                     "+ (select count(*) from postrider.event)"),
            "0");
  EXPECT_EQ(here.call("POST", "/v1/endpoints/" + to + "/test",
                      R"({"payload":1,"payload_base64":"MQ=="})")
                .status,
            422);
  EXPECT_EQ(here.call("DELETE", "/v1/endpoints/" + to).status, 204);
  EXPECT_EQ(here.call("POST", "/v1/endpoints/" + to + "/test").status, 404);
}

} // namespace
} // namespace postrider::testing
