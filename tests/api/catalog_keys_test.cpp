#include "tests/api/keyed_catalog.hpp"
#include "tests/support/eventually.hpp"

namespace postrider {
namespace {

class api_catalog_keys : public keyed_catalog {};

TEST_F(api_catalog_keys, AreShownOnceAndGoodUntilTheyAreDeleted) {
  const auto made = post("/v1/api-keys", R"({"name":"ci","scopes":["read"]})");
  const auto body = json_of(made, 201);
  const auto key = body.at("key").get<std::string>();
  const auto path = made.find("location");
  EXPECT_EQ(path, "/v1/api-keys/" + body.at("id").get<std::string>());
  EXPECT_EQ(key.substr(0, 3), "pr_");
  EXPECT_EQ(with(key, "GET", "/v1/tenants/acme").status, 200);
  auto shown = json_of(get(path));
  EXPECT_FALSE(shown.contains("key"));
  EXPECT_EQ(shown.at("name"), "ci");
  EXPECT_EQ(shown.at("scopes"), nlohmann::json::parse(R"(["read"])"));
  EXPECT_EQ(get("/v1/api-keys").body.find(key), std::string::npos);
  EXPECT_EQ(json_of(get("/v1/api-keys")).at("data").size(), 1u);
  testing::sql db{url_};
  EXPECT_EQ(db.one("select count(*) from postrider.api_key k where k::text "
                   "like '%"
                   + key.substr(3) + "%'"),
            "0");
  EXPECT_EQ(call("DELETE", path).status, 204);
  EXPECT_EQ(with(key, "GET", "/v1/tenants/acme").status, 401);
  EXPECT_EQ(call("DELETE", path).status, 404);
  EXPECT_EQ(get(path).status, 404);
}

TEST_F(api_catalog_keys, ThatNobodyMadeAreRefused) {
  const auto key = make_key(R"("read")").at("key").get<std::string>();
  EXPECT_EQ(with(key, "GET", "/v1/tenants/acme").status, 200);
  auto other = key;
  other.back() = other.back() == '0' ? '1' : '0';
  const auto refused = with(other, "GET", "/v1/tenants/acme");
  EXPECT_EQ(refused.status, 401);
  EXPECT_EQ(code_of(refused), "unauthenticated");
  EXPECT_EQ(with(key + "0", "GET", "/v1/tenants/acme").status, 401);
  EXPECT_EQ(with(key.substr(3), "GET", "/v1/tenants/acme").status, 401);
}

TEST_F(api_catalog_keys, ThatWereMadeElsewhereAreKnownAtOnce) {
  EXPECT_EQ(with("pr_" + std::string(48, '0'), "GET", "/v1/tenants").status,
            401);
  testing::sql db{url_};
  const auto key = "pr_" + std::string(48, 'a');
  db("insert into postrider.api_key (public_id, digest, scopes) values "
     "(gen_random_uuid(), sha256('"
     + key + "'), '{read}')");
  EXPECT_TRUE(testing::eventually(
      [&] { return with(key, "GET", "/v1/tenants/acme").status == 200; }));
}

// TEN-02
TEST_F(api_catalog_keys, ThatWereDeletedElsewhereAreRefusedWithinFiveSeconds) {
  const auto key = make_key(R"("read")").at("key").get<std::string>();
  ASSERT_EQ(with(key, "GET", "/v1/tenants/acme").status, 200);
  testing::sql db{url_};
  const auto from = std::chrono::steady_clock::now();
  db("delete from postrider.api_key");
  EXPECT_TRUE(testing::eventually(
      [&] { return with(key, "GET", "/v1/tenants/acme").status == 401; }));
  EXPECT_LT(std::chrono::steady_clock::now() - from, std::chrono::seconds{5});
}

TEST_F(api_catalog_keys, ExpireByThemselves) {
  const auto key = make_key(R"("read")").at("key").get<std::string>();
  testing::sql db{url_};
  db("update postrider.api_key set expires_at = now() + interval '1500 ms'");
  EXPECT_EQ(with(key, "GET", "/v1/tenants/acme").status, 200);
  EXPECT_TRUE(testing::eventually(
      [&] { return with(key, "GET", "/v1/tenants/acme").status == 401; }));
}

TEST_F(api_catalog_keys, AreRefusedWithWhatIsWrong) {
  const auto make = [&](std::string_view body) {
    return post("/v1/api-keys", body);
  };
  expect_fault(make("{}"), 422, "/scopes", "required");
  expect_fault(make(R"({"scopes":[]})"), 422, "/scopes", "out_of_range");
  expect_fault(make(R"({"scopes":["reed"]})"), 422, "/scopes/0",
               "unknown_scope");
  EXPECT_NE(make(R"({"scopes":["reed"]})").body.find("did you mean"),
            std::string::npos);
  expect_fault(make(R"({"scopes":["admin"],"tenant":"acme"})"), 422, "/scopes",
               "not_for_a_tenant");
  expect_fault(make(R"({"scopes":["read"],"tenant":"a b"})"), 422, "/tenant",
               "bad_id");
  expect_fault(make(R"({"scopes":["read"],"tenant":"nobody"})"), 422, "/tenant",
               "unknown_tenant");
  expect_fault(make(R"({"scopes":["read"],"expires_at":"soon"})"), 422,
               "/expires_at", "bad_time");
  expect_fault(
      make(R"({"scopes":["read"],"expires_at":"2020-01-01T00:00:00Z"})"), 422,
      "/expires_at", "out_of_range");
  expect_fault(make(R"({"scopes":["read"],"scope":1})"), 422, "/scope",
               "unknown_member");
  EXPECT_EQ(make("[]").status, 422);
  EXPECT_EQ(make("{").status, 400);
  EXPECT_EQ(json_of(get("/v1/api-keys")).at("data").size(), 0u);
}

} // namespace
} // namespace postrider
