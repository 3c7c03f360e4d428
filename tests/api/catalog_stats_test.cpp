#include "store/maintenance/tallies.hpp"
#include "tests/api/keyed_catalog.hpp"

namespace postrider {
namespace {

using std::chrono::milliseconds;

class api_catalog_stats : public keyed_catalog {
protected:
  std::int64_t key_of(const std::string& path) {
    testing::sql db{url_};
    const auto id = parse_endpoint_id(path.substr(path.rfind('/') + 1));
    return std::stoll(db.one("select id from postrider.endpoint where "
                             "public_id = '"
                             + to_string(*id) + "'"));
  }
  /// As a node stores them.
  void add(const std::string& endpoint, int succeeded, int failed) {
    tally some;
    for (int i = 0; i < succeeded; ++i) {
      some.add(tally::succeeded);
      some.add(milliseconds{10});
    }
    for (int i = 0; i < failed; ++i) {
      some.add(tally::failed);
      some.add(milliseconds{1'000});
    }
    store::tallies{url_}.add({{key_of(endpoint), some}});
  }
  static std::int64_t sum(const nlohmann::json& line) {
    std::int64_t out = 0;
    for (const auto& one : line)
      out += one.get<std::int64_t>();
    return out;
  }
};

TEST_F(api_catalog_stats, TellHowAnEndpointHasAnswered) {
  const auto one = add_endpoint();
  auto said = json_of(get(one + "/stats"));
  EXPECT_EQ(said.at("success_rate"), nullptr);
  EXPECT_EQ(said.at("duration_ms").at("p99"), nullptr);
  EXPECT_EQ(said.at("oldest_pending_at"), nullptr);
  add(one, 60, 0);
  add(one, 30, 10);
  add(add_endpoint(), 1, 1);
  add_event();
  said = json_of(get(one + "/stats?window=1h"));
  EXPECT_EQ(said.at("deliveries").at("succeeded"), 90);
  EXPECT_EQ(said.at("deliveries").at("failed"), 10);
  EXPECT_EQ(said.at("success_rate"), 0.9);
  EXPECT_LE(said.at("duration_ms").at("p50"), 10);
  EXPECT_GT(said.at("duration_ms").at("p95"), 700);
  EXPECT_TRUE(said.at("oldest_pending_at").is_string());
  testing::sql db{url_};
  db("update postrider.tally set at = at - interval '2 hours'");
  EXPECT_EQ(json_of(get(one + "/stats?window=1h")).at("success_rate"), nullptr);
  EXPECT_EQ(json_of(get(one + "/stats")).at("success_rate"), 0.9);
  EXPECT_EQ(get(one + "/stats?window=2h").status, 400);
  EXPECT_EQ(get("/v1/endpoints/ep_1/stats").status, 404);
}

TEST_F(api_catalog_stats, AreGivenOverTimeForEachAndForAll) {
  const auto one = add_endpoint();
  const auto id = one.substr(one.rfind('/') + 1);
  add(one, 3, 1);
  add(add_endpoint(), 5, 0);
  const auto all = json_of(get("/v1/series"));
  EXPECT_EQ(sum(all.at("series").at("succeeded")), 8);
  EXPECT_EQ(all.at("series").at("succeeded").size(),
            all.at("series").at("failed").size());
  EXPECT_EQ(all.at("step_seconds"), 300);
  const auto mine = json_of(get("/v1/series?step=1h&endpoint=" + id));
  EXPECT_EQ(sum(mine.at("series").at("succeeded")), 3);
  EXPECT_LE(mine.at("series").at("succeeded").size(), 25u);
  EXPECT_GT(json_of(get("/v1/series?metric=duration_ms&endpoint=" + id))
                .at("series")
                .at("p99")
                .back(),
            700);
  for (const auto* wrong :
       {"step=1m", "step=7m", "metric=rate", "since=2020-01-01T00:00:00Z",
        "since=2099-01-01T00:00:00Z", "endpoint=x", "group_by=type"})
    EXPECT_EQ(get("/v1/series?" + std::string{wrong}).status, 400) << wrong;
}

TEST_F(api_catalog_stats, AreGivenForEachEndpointOrTenant) {
  const auto one = add_endpoint();
  const auto two = add_endpoint();
  add(one, 3, 1);
  add(two, 5, 0);
  add_endpoint(); // had nothing
  auto groups = json_of(get("/v1/series?group_by=endpoint")).at("groups");
  ASSERT_EQ(groups.size(), 2u);
  EXPECT_TRUE(one.ends_with(groups[0].at("endpoint").get<std::string>()));
  EXPECT_EQ(groups[0].at("tenant"), "acme");
  EXPECT_EQ(sum(groups[0].at("series").at("succeeded")), 3);
  EXPECT_EQ(sum(groups[0].at("series").at("failed")), 1);
  EXPECT_EQ(sum(groups[1].at("series").at("succeeded")), 5);
  EXPECT_EQ(put("/v1/tenants/other", "{}").status, 201);
  const auto foreign =
      json_of(post("/v1/endpoints", R"({"types":["*"],"tenant":"other",)"
                                    R"("url":"https://h.example/"})"),
              201)
          .at("id")
          .get<std::string>();
  add("/" + foreign, 7, 0);
  groups = json_of(get("/v1/series?group_by=tenant")).at("groups");
  ASSERT_EQ(groups.size(), 2u);
  EXPECT_EQ(groups[0].at("tenant"), "acme");
  EXPECT_FALSE(groups[0].contains("endpoint"));
  EXPECT_EQ(sum(groups[0].at("series").at("succeeded")), 8);
  EXPECT_EQ(sum(groups[1].at("series").at("succeeded")), 7);
  groups = json_of(get("/v1/series?group_by=tenant&tenant=other")).at("groups");
  ASSERT_EQ(groups.size(), 1u);
  EXPECT_EQ(groups[0].at("tenant"), "other");
  groups =
      json_of(
          get("/v1/series?group_by=endpoint&tenant=other&metric=duration_ms"))
          .at("groups");
  ASSERT_EQ(groups.size(), 1u);
  EXPECT_EQ(groups[0].at("endpoint"), foreign);
  EXPECT_EQ(groups[0].at("series").at("p99").back(), 10);
  testing::sql db{url_};
  db("update postrider.tally set at = at - interval '2 days' "
     "where tenant = 'other'");
  groups = json_of(get("/v1/series?group_by=tenant")).at("groups");
  EXPECT_EQ(groups.size(), 1u);
}

TEST_F(api_catalog_stats, AreRefusedForMoreGroupsThanAChartCanShow) {
  testing::sql db{url_};
  db("insert into postrider.tally (tenant, endpoint, at, counts) "
     "select 'many', g, now(), '{1}' from generate_series(0, 50) g");
  const auto path = std::string{"/v1/series?group_by=endpoint"};
  EXPECT_EQ(json_of(get(path)).at("groups").size(), 50u);
  db("insert into postrider.tally (tenant, endpoint, at, counts) "
     "values ('many', 51, now(), '{1}')");
  EXPECT_EQ(json_of(get(path), 422).at("code"), "too_many_groups");
}

TEST_F(api_catalog_stats, AreOfTheTenantOfTheKey) {
  add(add_endpoint(), 3, 0);
  EXPECT_EQ(put("/v1/tenants/other", "{}").status, 201);
  const auto foreign =
      json_of(post("/v1/endpoints", R"({"types":["*"],"tenant":"other",)"
                                    R"("url":"https://h.example/"})"),
              201)
          .at("id")
          .get<std::string>();
  add("/" + foreign, 5, 0);
  const auto key =
      make_key(R"("read")", R"("tenant":"acme")").at("key").get<std::string>();
  const auto mine = json_of(with(key, "GET", "/v1/series"));
  EXPECT_EQ(sum(mine.at("series").at("succeeded")), 3);
  EXPECT_EQ(with(key, "GET", "/v1/series?endpoint=" + foreign).status, 404);
  EXPECT_EQ(with(key, "GET", "/v1/series?tenant=other").status, 403);
  for (const auto* by : {"tenant", "endpoint"}) {
    const auto groups =
        json_of(with(key, "GET", std::string{"/v1/series?group_by="} + by))
            .at("groups");
    ASSERT_EQ(groups.size(), 1u);
    EXPECT_EQ(groups[0].at("tenant"), "acme");
  }
}

} // namespace
} // namespace postrider
