#include "store/maintenance/replayer.hpp"
#include "tests/api/keyed_catalog.hpp"

namespace postrider {
namespace {

class api_catalog_replay : public keyed_catalog {
protected:
  /// Does what there is to do.
  void finish() {
    testing::sql db{url_};
    store::replayer steps{url_};
    while (steps.next()) {
      db("update postrider.operation set next_at = now()");
      steps.work();
    }
  }
  std::string id_of(const std::string& path) {
    return path.substr(path.rfind('/') + 1);
  }
};

TEST_F(api_catalog_replay, IsCountedAndThenDoneAsAnOperation) {
  const auto endpoint = id_of(add_endpoint());
  for (int i = 0; i < 3; ++i)
    add_event();
  fail_deliveries();
  const auto counted =
      json_of(post("/v1/replays", R"({"filter":{},"dry_run":true})"));
  EXPECT_EQ(counted, nlohmann::json::parse(R"({"would_replay":3})"));
  EXPECT_TRUE(json_of(get("/v1/operations")).at("data").empty());

  const int before = changes_;
  const auto answer =
      post("/v1/replays", R"({"filter":{"tenant":"acme","status":"failed",)"
                          R"("endpoint":")"
                              + endpoint + R"("},"rate_per_second":50})");
  const auto made = json_of(answer, 202);
  EXPECT_EQ(made.at("state"), "running");
  EXPECT_EQ(made.at("total"), 3);
  EXPECT_EQ(made.at("rate_per_second"), 50);
  EXPECT_EQ(made.at("filter").at("endpoints").at(0), endpoint);
  const auto path = "/v1/operations/" + made.at("id").get<std::string>();
  EXPECT_EQ(answer.find("location"), path);
  EXPECT_EQ(changes_, before + 1) << "the engine is told";
  finish();
  const auto done = json_of(get(path));
  EXPECT_EQ(done.at("state"), "done");
  EXPECT_EQ(done.at("done"), 3);
  EXPECT_EQ(code_of(call("DELETE", path)), "wrong_state");
  EXPECT_EQ(json_of(get("/v1/deliveries?state=queued")).at("data").size(), 3u);
}

TEST_F(api_catalog_replay, OfOneEventNamesItByEitherId) {
  add_endpoint();
  const auto only = id_of(add_endpoint());
  const auto event = add_event("1", R"(,"id":"own-1")");
  fail_deliveries();
  EXPECT_EQ(json_of(post("/v1/events/" + event + "/replay"), 202).at("total"),
            2);
  finish();
  const auto one = json_of(post("/v1/events/own-1/replay?tenant=acme",
                                R"({"endpoint_ids":[")" + only + R"("]})"),
                           202);
  EXPECT_EQ(one.at("total"), 1);
  EXPECT_EQ(one.at("filter").at("event"), event);
  finish();
  // S3.77, S3.78: other deliveries, and so other ids on the wire, of one event.
  const auto all = json_of(get("/v1/deliveries?event=" + event)).at("data");
  std::set<std::string> ids;
  for (const auto& delivery : all)
    ids.insert(delivery.at("id"));
  EXPECT_EQ(ids.size(), 5u);
  EXPECT_EQ(post("/v1/events/evt_" + std::string(26, '0') + "/replay").status,
            404);
}

TEST_F(api_catalog_replay, CanBeCancelled) {
  add_endpoint();
  add_event();
  fail_deliveries();
  const auto made = json_of(post("/v1/replays", R"({"filter":{}})"), 202);
  const auto path = "/v1/operations/" + made.at("id").get<std::string>();
  EXPECT_EQ(json_of(call("DELETE", path)).at("state"), "cancelled");
  EXPECT_EQ(json_of(call("DELETE", path)).at("state"), "cancelled");
  finish();
  EXPECT_EQ(json_of(get(path)).at("done"), 0);
}

TEST_F(api_catalog_replay, SaysWhatIsWrongWithAWish) {
  const auto faults = [&](const std::string& body) {
    const auto answer = post("/v1/replays", body);
    EXPECT_EQ(answer.status, 422) << body;
    return nlohmann::json::parse(answer.body).at("errors").at(0);
  };
  EXPECT_EQ(faults("{}").at("pointer"), "/filter");
  EXPECT_EQ(faults("[]").at("code"), "wrong_type");
  EXPECT_EQ(faults(R"({"filter":1})").at("pointer"), "/filter");
  const auto status = faults(R"({"filter":{"status":"faild"}})");
  EXPECT_EQ(status.at("pointer"), "/filter/status");
  EXPECT_NE(status.at("detail").get<std::string>().find("did you mean"),
            std::string::npos)
      << status;
  for (const auto* wrong :
       {R"({"filter":{"endpoint":"evt_1"}})", R"({"filter":{"typ":"a"}})",
        R"({"filter":{"type":"a b"}})", R"({"filter":{"since":"yesterday"}})",
        R"({"filter":{},"rate_per_second":0})",
        R"({"filter":{},"rate_per_second":1e9})",
        R"({"filter":{},"dry_run":"yes"})",
        R"({"filter":{"status":"any","error":"http_5xx"}})"})
    faults(wrong);
  EXPECT_EQ(post("/v1/replays", R"({"filter":{"endpoint":"ep_)"
                                    + std::string(26, '0') + R"("}})")
                .status,
            404);
  const auto event = add_event();
  for (const auto* wrong :
       {R"({"endpoint_ids":[]})", R"({"endpoint_ids":["x"]})",
        R"({"endpoint_ids":"ep_1"})", R"({"endpoints":[]})"})
    EXPECT_EQ(post("/v1/events/" + event + "/replay", wrong).status, 422)
        << wrong;
}

TEST_F(api_catalog_replay, IsOfTheTenantOfItsKey) {
  EXPECT_EQ(put("/v1/tenants/other", "{}").status, 201);
  const auto foreign =
      json_of(post("/v1/endpoints", R"({"types":["*"],"tenant":"other",)"
                                    R"("url":"https://h.example/"})"),
              201)
          .at("id")
          .get<std::string>();
  add_endpoint();
  add_event();
  EXPECT_EQ(post("/v1/events", R"({"type":"a.b","payload":1,"tenant":"other"})")
                .status,
            201);
  fail_deliveries();
  const auto key = make_key(R"("manage","read")", R"("tenant":"acme")")
                       .at("key")
                       .get<std::string>();
  const auto mine = with(key, "POST", "/v1/replays", R"({"filter":{}})");
  EXPECT_EQ(json_of(mine, 202).at("total"), 1);
  EXPECT_EQ(json_of(mine, 202).at("filter").at("tenant"), "acme");
  EXPECT_EQ(with(key, "POST", "/v1/replays",
                 R"({"filter":{"tenant":"other"},"dry_run":true})")
                .status,
            403);
  EXPECT_EQ(with(key, "POST", "/v1/replays",
                 R"({"filter":{"endpoint":")" + foreign + R"("}})")
                .status,
            404);
  const auto whole = json_of(post("/v1/replays", R"({"filter":{}})"), 202);
  EXPECT_EQ(whole.at("total"), 2);
  EXPECT_EQ(json_of(get("/v1/operations")).at("data").size(), 2u);
  EXPECT_EQ(json_of(with(key, "GET", "/v1/operations")).at("data").size(), 1u);
  const auto path = "/v1/operations/" + whole.at("id").get<std::string>();
  EXPECT_EQ(with(key, "GET", path).status, 404);
  EXPECT_EQ(with(key, "DELETE", path).status, 404);
  EXPECT_EQ(json_of(get(path)).at("state"), "running");
}

} // namespace
} // namespace postrider
