#include "tests/api/catalog_fixture.hpp"

namespace postrider {
namespace {

class api_catalog_withdrawal : public api_catalog {
protected:
  std::string delivery() {
    return "/v1/deliveries/"
           + json_of(get("/v1/deliveries?limit=1"))
                 .at("data")
                 .at(0)
                 .at("id")
                 .get<std::string>();
  }
};

TEST_F(api_catalog_withdrawal, CancelsADeliveryThatIsOpen) {
  add_endpoint();
  add_event();
  const auto one = delivery();
  const auto said = json_of(post(one + "/cancel"));
  EXPECT_EQ(said.at("state"), "cancelled");
  EXPECT_EQ(said.at("reason"), "withdrawn");
  EXPECT_EQ(code_of(post(one + "/cancel")), "wrong_state");
  EXPECT_EQ(post("/v1/deliveries/dlv_1/cancel").status, 404);
  // One that a node may have.
  add_event();
  testing::sql db{url_};
  db("update postrider.partition set owner = gen_random_uuid(), "
     "expires_at = now() + interval '1 h'");
  EXPECT_EQ(json_of(post(delivery() + "/cancel"), 202).at("state"), "queued");
  EXPECT_EQ(changes_, 2) << "of the endpoint, and of this";
}

// H-06.
TEST_F(api_catalog_withdrawal, ErasesAPayloadForGood) {
  add_endpoint();
  const auto event =
      "/v1/events/"
      + add_event(R"({"name":"Jane"})", R"(,"headers":{"X-Name":"J"})");
  EXPECT_EQ(call("DELETE", event + "/payload").status, 204);
  EXPECT_EQ(call("DELETE", event + "/payload").status, 204);
  const auto gone = get(event + "/payload");
  EXPECT_EQ(gone.status, 410);
  EXPECT_EQ(code_of(gone), "payload_erased");
  const auto left = json_of(get(event));
  EXPECT_TRUE(left.contains("payload_erased_at"));
  EXPECT_TRUE(left.at("headers").empty());
  EXPECT_EQ(json_of(get(delivery())).at("reason"), "payload_erased");
  EXPECT_EQ(code_of(post(delivery() + "/retry")), "event_dropped");
  EXPECT_EQ(post(event + "/replay").status, 410);
  EXPECT_EQ(call("DELETE", "/v1/events/own-1/payload?tenant=acme").status, 404);
}

} // namespace
} // namespace postrider
