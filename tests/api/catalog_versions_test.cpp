#include "tests/api/catalog_fixture.hpp"

namespace postrider {
namespace {

class api_versions : public api_catalog {
protected:
  static std::string only(const std::string& name, const std::string& tag) {
    return name + ": " + tag + "\r\n";
  }
  testing::raw_answer patch(const std::string& path, std::string_view body,
                            const std::string& headers) {
    return call("PATCH", path, body,
                "Content-Type: application/merge-patch+json\r\n" + headers);
  }

  /// The same rules for each thing that has a version.
  void expect_rules(const std::string& path, std::string_view change) {
    const auto first = get(path).find("etag");
    ASSERT_NE(first, "") << path;
    for (const auto& tag :
         {first, "W/" + first, "\"0\", " + first, std::string{"*"}}) {
      const auto known = call("GET", path, "", only("If-None-Match", tag));
      EXPECT_EQ(known.status, 304) << tag;
      EXPECT_EQ(known.find("etag"), first);
    }
    const auto changed = patch(path, change, only("If-Match", first));
    EXPECT_EQ(changed.status, 200) << changed.body;
    const auto second = changed.find("etag");
    EXPECT_NE(second, first);
    EXPECT_EQ(get(path).find("etag"), second);
    EXPECT_EQ(call("GET", path, "", only("If-None-Match", first)).status, 200);
    for (const auto& stale : {first, std::string{"x"}, "\"" + second + "\""}) {
      EXPECT_EQ(patch(path, change, only("If-Match", stale)).status, 412);
      EXPECT_EQ(code_of(call("DELETE", path, "", only("If-Match", stale))),
                "precondition_failed");
    }
    EXPECT_EQ(call("DELETE", path, "", only("If-Match", second)).status, 204);
    EXPECT_EQ(get(path).status, 404);
  }
};

TEST_F(api_versions, KeepTwoOperatorsFromUndoingEachOther) {
  expect_rules(add_endpoint(), R"({"rate":5})");
  expect_rules("/v1/tenants/acme", R"({"name":"Acme"})");
}

TEST_F(api_versions, HoldForATenantThatIsPutAgain) {
  const auto first = get("/v1/tenants/acme").find("etag");
  const auto put_if = [&](const std::string& id, const std::string& tag) {
    return call("PUT", "/v1/tenants/" + id, R"({"name":"B"})",
                std::string{as_json} + only("If-Match", tag));
  };
  EXPECT_EQ(put_if("acme", first).status, 200);
  EXPECT_EQ(put_if("acme", first).status, 412);
  EXPECT_EQ(put_if("new", first).status, 412);
  EXPECT_EQ(get("/v1/tenants/new").status, 404);
}

// A tenant's flood is refused for that tenant only.
TEST_F(api_versions, LimitWhatATenantMaySend) {
  EXPECT_EQ(put("/v1/tenants/calm", "{}").status, 201);
  EXPECT_EQ(put("/v1/tenants/acme", R"({"ingest_rate":3})").status, 200);
  const auto send = [&](const std::string& tenant) {
    return post("/v1/events",
                R"({"tenant":")" + tenant + R"(","type":"a","payload":1})");
  };
  send("calm"); // reads the rates
  auto answer = send("acme");
  EXPECT_EQ(answer.status, 201);
  EXPECT_EQ(answer.find("ratelimit-policy"), "\"ingest\";q=3;w=1");
  EXPECT_EQ(answer.find("ratelimit"), "\"ingest\";r=2;t=1");
  for (int i = 0; i < 10 && answer.status == 201; ++i)
    answer = send("acme");
  EXPECT_EQ(answer.status, 429);
  EXPECT_EQ(code_of(answer), "rate_limited");
  EXPECT_EQ(answer.find("retry-after"), "1");
  EXPECT_EQ(answer.find("ratelimit"), "\"ingest\";r=0;t=1");
  answer = send("calm");
  EXPECT_EQ(answer.status, 201);
  EXPECT_EQ(answer.find("ratelimit"), "");
  const auto batch =
      json_of(post("/v1/events/batch",
                   "[" + event_with("1") + "," + event_with("2") + ","
                       + event_with("3") + "," + event_with("4") + ","
                       + R"({"tenant":"calm","type":"a","payload":1}])"));
  EXPECT_GE(batch.at("rejected"), 1);
  EXPECT_EQ(batch.at("results")[3].at("problem").at("code"), "rate_limited");
  EXPECT_EQ(batch.at("results")[4].at("status"), 201);
}

} // namespace
} // namespace postrider
