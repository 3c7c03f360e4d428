#include "api/routes.hpp"
#include "tests/api/two_tenants.hpp"

namespace postrider {
namespace {

using api_tenancy = two_tenants;

TEST_F(api_tenancy, WhatIsTheTenantsOwnIsThere) {
  for (const auto& path :
       {"/v1/endpoints/" + own_.endpoint, "/v1/events/" + own_.event,
        std::string{"/v1/events/own-1"},
        "/v1/events/" + own_.event + "/payload",
        "/v1/endpoints/" + own_.endpoint + "/health",
        "/v1/deliveries/" + own_.delivery, "/v1/attempts/" + own_.attempt,
        "/v1/deliveries/" + own_.delivery + "/attempts",
        std::string{"/v1/tenants/acme"}})
    EXPECT_EQ(with(key_, "GET", path).status, 200) << path;
  EXPECT_EQ(with(key_, "PATCH", "/v1/endpoints/" + own_.endpoint,
                 R"({"description":"mine"})")
                .status,
            200);
  EXPECT_EQ(
      with(key_, "POST", "/v1/deliveries/" + own_.delivery + "/retry").status,
      202);
  EXPECT_EQ(
      with(key_, "POST", "/v1/endpoints/" + own_.endpoint + "/secret/rotate")
          .status,
      200);
}

TEST_F(api_tenancy, ListsHoldTheTenantsOwnAlone) {
  for (const std::string list :
       {"/v1/endpoints", "/v1/events", "/v1/deliveries", "/v1/attempts",
        "/v1/dead-letters"}) {
    EXPECT_EQ(count(list), 1u) << list;
    EXPECT_EQ(count(list + "?tenant=acme"), 1u) << list;
    const auto refused = with(key_, "GET", list + "?tenant=other");
    EXPECT_EQ(refused.status, 403) << list;
    EXPECT_EQ(code_of(refused), "tenant_mismatch");
  }
  EXPECT_EQ(count("/v1/deliveries?endpoint=" + foreign_.endpoint), 0u);
  EXPECT_EQ(count("/v1/deliveries?event=" + foreign_.event), 0u);
  EXPECT_EQ(count("/v1/attempts?endpoint=" + own_.endpoint), 1u);
  EXPECT_EQ(count("/v1/attempts?endpoint=" + foreign_.endpoint), 0u);
  const auto summary = json_of(with(key_, "GET", "/v1/dead-letters/summary"));
  EXPECT_EQ(summary.at("count"), 1);
}

TEST_F(api_tenancy, NothingIsDoneInTheNameOfAnother) {
  const auto refused = [&](std::string_view target, std::string_view body) {
    const auto answer = with(key_, "POST", target, body);
    EXPECT_EQ(answer.status, 403) << target << " " << answer.body;
    EXPECT_EQ(code_of(answer), "tenant_mismatch");
  };
  refused("/v1/events", R"({"tenant":"other","type":"a.b","payload":1})");
  refused("/v1/endpoints", R"({"tenant":"other","types":["*"],)"
                           R"("url":"https://h.example/"})");
  refused("/v1/dead-letters/retry", R"({"tenant":"other","expect_count":1})");
  refused("/v1/dead-letters/purge", R"({"tenant":"other","expect_count":1})");
  const auto batch =
      json_of(with(key_, "POST", "/v1/events/batch",
                   R"([{"tenant":"other","type":"a.b","payload":1},)"
                   R"({"tenant":"acme","type":"a.b","payload":1}])"));
  EXPECT_EQ(batch.at("accepted"), 1);
  EXPECT_EQ(batch.at("results")[0].at("status"), 403);
  EXPECT_EQ(batch.at("results")[0].at("problem").at("code"), "tenant_mismatch");
  // A purge without a tenant is of its own.
  const auto purged = json_of(
      with(key_, "POST", "/v1/dead-letters/purge", R"({"expect_count":1})"));
  EXPECT_EQ(purged.at("purged"), 1);
  EXPECT_EQ(json_of(get("/v1/dead-letters")).at("data").size(), 1u);
}

TEST_F(api_tenancy, ThePlatformIsNotItsBusiness) {
  for (const auto& one : api::all_routes()) {
    if (one.whose != api::belongs::to_platform)
      continue;
    const auto path = filled(one.path, {"acme", "acme", "acme"});
    EXPECT_EQ(with(key_, one.method, path, "{}").status, 403)
        << one.method << " " << path;
  }
  EXPECT_EQ(get("/v1/tenants/acme").status, 200);
}

} // namespace
} // namespace postrider
