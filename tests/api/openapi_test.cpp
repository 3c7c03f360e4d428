#include "api/openapi/operation.hpp"
#include "api/routes.hpp"
#include "tests/api/fixture.hpp"

#include <set>

namespace postrider {
namespace {

using nlohmann::json;

class api_document : public api_test {
protected:
  const json document_ = json::parse(api::openapi());
};

TEST_F(api_document, DescribesEveryRoute) {
  std::set<std::string_view> names;
  for (const auto& route : api::routes()) {
    ASSERT_FALSE(route.spec.id.empty()) << route.path << " has no operation";
    EXPECT_FALSE(route.spec.summary.empty()) << route.path;
    EXPECT_TRUE(names.insert(route.spec.id).second) << route.spec.id;
    const auto* call =
        testing::described_call(document_, route.method, route.path);
    ASSERT_TRUE(call) << route.path;
    EXPECT_EQ(call->at("operationId"), route.spec.id);
    EXPECT_EQ(call->at("security")[0].at("key"),
              route.path == "/v1/session"
                  ? json::array()
                  : json::array({std::string{to_string(route.needs)}}));
  }
}

TEST_F(api_document, IsServedWithoutAKey) {
  auto answer = send("GET /openapi.json HTTP/1.1\r\nHost: h\r\n\r\n");
  EXPECT_EQ(answer.status, 200);
  EXPECT_EQ(answer.find("content-type"), "application/json");
  EXPECT_EQ(json::parse(answer.body), document_);
  EXPECT_EQ(document_.at("openapi"), "3.1.0");
  EXPECT_EQ(call("POST", "/openapi.json").status, 405);
}

// Every reference leads somewhere; nothing is there that nobody refers to.
TEST_F(api_document, HangsTogether) {
  std::set<std::string> used;
  const std::function<void(const json&)> walk = [&](const json& at) {
    if (at.is_object() && at.contains("$ref")) {
      const auto to = at.at("$ref").get<std::string>();
      EXPECT_TRUE(document_.contains(json::json_pointer{to.substr(1)})) << to;
      used.insert(to);
    }
    for (const auto& one : at)
      if (one.is_structured())
        walk(one);
  };
  walk(document_);
  for (const auto kind : {"schemas", "responses", "parameters"})
    for (const auto& [name, value] :
         document_.at("components").at(kind).items())
      EXPECT_TRUE(
          used.contains("#/components/" + std::string{kind} + "/" + name))
          << kind << " " << name;
}

} // namespace
} // namespace postrider
