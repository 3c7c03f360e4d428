#include "tests/api/catalog_fixture.hpp"

namespace postrider {
namespace {

using nlohmann::json;

class api_lists : public api_catalog {
protected:
  static std::vector<std::string> ids(const json& page) {
    std::vector<std::string> out;
    for (const auto& row : page.at("data"))
      out.push_back(row.at("id"));
    return out;
  }
  /// What a Link of this relation leads to; empty without one.
  static std::string linked(const testing::raw_answer& answer,
                            const std::string& relation) {
    const auto end = ">; rel=\"" + relation + "\"";
    for (const auto& [name, value] : answer.headers)
      if (same_header_name(name, "link") && value.ends_with(end))
        return value.substr(1, value.size() - end.size() - 1);
    return "";
  }
};

TEST_F(api_lists, LeadThereAndBack) {
  for (int i = 0; i < 5; ++i)
    EXPECT_EQ(put("/v1/tenants/t" + std::to_string(i), "{}").status, 201);
  add_endpoint();
  for (int i = 0; i < 5; ++i)
    add_event();
  for (const std::string path : {"/v1/deliveries?tenant=acme&limit=2",
                                 "/v1/events?limit=2", "/v1/tenants?limit=2"}) {
    std::vector<std::vector<std::string>> there;
    std::string way = path;
    std::string back;
    while (!way.empty()) {
      const auto answer = get(way);
      const auto page = json_of(answer);
      there.push_back(ids(page));
      back = linked(answer, "prev");
      way = linked(answer, "next");
      EXPECT_EQ(way.empty(), page.at("next_cursor").is_null());
      EXPECT_EQ(back.empty(), page.at("prev_cursor").is_null());
      EXPECT_EQ(back.empty(), there.size() == 1);
    }
    EXPECT_GE(there.size(), 3u) << path;
    // What comes meanwhile shifts nothing.
    add_event();
    there.pop_back();
    while (there.size() > 1) {
      const auto answer = get(back);
      EXPECT_EQ(ids(json_of(answer)), there.back()) << back;
      back = linked(answer, "prev");
      there.pop_back();
    }
    EXPECT_EQ(linked(get(back), "prev"), "");
  }
}

TEST_F(api_lists, KeepTheFilterInTheirLinks) {
  add_endpoint();
  for (int i = 0; i < 3; ++i)
    add_event();
  const auto next = linked(get("/v1/deliveries?limit=1&tenant=acme"), "next");
  EXPECT_TRUE(next.starts_with("/v1/deliveries?limit=1&tenant=acme&cursor="))
      << next;
}

TEST_F(api_lists, FilterDeliveriesByWhatAnOperatorAsksFor) {
  const auto to = add_endpoint().substr(sizeof "/v1/endpoints/" - 1);
  add_event();
  fail_deliveries(); // 400
  add_event();
  const auto count = [&](const std::string& query) {
    return json_of(get("/v1/deliveries?" + query)).at("data").size();
  };
  EXPECT_EQ(count("endpoint=" + to), 2u);
  EXPECT_EQ(count("code=400"), 1u);
  EXPECT_EQ(count("code=401"), 0u);
  EXPECT_EQ(count("code_class=4xx&state=failed&tenant=acme"), 1u);
  EXPECT_EQ(count("error=http_4xx"), 1u);
  EXPECT_EQ(count("attempt_gte=1"), 1u);
  EXPECT_EQ(count("type=order.paid"), 2u);
  EXPECT_EQ(count("type=order"), 0u);
  EXPECT_EQ(count("since=2026-01-01T00:00:00Z"), 2u);
  EXPECT_EQ(count("until=2026-01-01T00:00:00Z"), 0u);
  EXPECT_EQ(
      json_of(get("/v1/attempts?tenant=acme&code_class=4xx&error=http_4xx"))
          .at("data")
          .size(),
      1u);
  for (const auto* odd : {"code=99", "code=4xx", "code=600", "code_class=6xx",
                          "code_class=400", "code=400&code_class=4xx",
                          "attempt_gte=-1", "attempt_gte=x", "since=now"}) {
    const auto answer = get("/v1/deliveries?" + std::string{odd});
    EXPECT_EQ(answer.status, 400) << odd;
    EXPECT_EQ(code_of(answer), "bad_query");
  }
}

} // namespace
} // namespace postrider
