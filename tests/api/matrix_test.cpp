// Every route of the table against every kind of id and every scope (L-01,
// L-02). The cells are made from the table: a new route is in here by itself,
// and fails where nothing is known of what it names.
#include "api/routes.hpp"
#include "tests/api/two_tenants.hpp"

#include <map>
#include <vector>

namespace postrider {
namespace {

/// What has to stand in a body for the id to be looked at.
const std::map<std::string, std::string, std::less<>> bodies{
    {"PUT /api/v1/app/{app}/endpoint/{endpoint}",
     R"({"url":"https://h.example/"})"},
    {"POST /v1/events/{id}/match", R"({"filter":{}})"},
    {"POST /v1/events/{id}/preview", R"({"template":{}})"},
    {"POST /api/v1/app/{app}/endpoint", R"({"url":"https://h.example/"})"},
    {"POST /api/v1/app/{app}/msg", R"({"eventType":"a.b","payload":{}})"},
    {"POST /api/v1/app/{app}/endpoint/{endpoint}/recover",
     R"({"since":"2026-01-01T00:00:00Z"})"},
    {"POST /api/v1/app/{app}/endpoint/{endpoint}/replay-missing",
     R"({"since":"2026-01-01T00:00:00Z"})"},
    {"POST /api/v1/app/{app}/endpoint/{endpoint}/bulk-replay",
     R"({"since":"2026-01-01T00:00:00Z"})"},
    {"POST /api/v1/app/{app}/endpoint/{endpoint}/send-example",
     R"({"eventType":"a.b"})"},
    {"PUT /api/v1/app/{app}/endpoint/{endpoint}/headers", R"({"headers":{}})"},
    {"POST /api/v1/app/{app}/msg/precheck/active", R"({"eventType":"a.b"})"},
};

std::string body_for(const api::route& one) {
  const auto found = bodies.find(name_of(one));
  return found == bodies.end() ? "{}" : found->second;
}

class api_matrix : public two_tenants {
protected:
  /// An id of the other tenant's, and one of the same form that nobody has.
  struct stranger {
    std::string foreign;
    std::string nobody;
  };

  void SetUp() override {
    two_tenants::SetUp();
    EXPECT_EQ(post("/v1/events", R"({"tenant":"other","type":"a.b",)"
                                 R"("payload":1,"id":"theirs"})")
                  .status,
              201);
    const auto api_key = make_key(R"("read")", R"("tenant":"other")");
    own_.operation = make_operation("acme");
    const auto portal_link = [&](const std::string& tenant) {
      return json_of(post("/v1/tenants/" + tenant + "/portal", "{}"), 201)
          .at("id")
          .get<std::string>();
    };
    own_.portal_link = portal_link("acme");
    strangers_ = {{"other", "nobody"}, {"theirs", "nothing"}};
    for (const auto& id :
         {foreign_.endpoint, foreign_.event, foreign_.delivery,
          foreign_.attempt, make_operation("other"), portal_link("other"),
          api_key.at("id").get<std::string>()})
      strangers_.push_back(
          {id, id.substr(0, id.find('_') + 1) + std::string(26, '0')});
  }

  std::vector<stranger> strangers_;
};

// L-01: what is another tenant's is as though it had never been.
TEST_F(api_matrix, WhatIsAnotherTenantsIsNotThere) {
  const auto before = json_of(get("/v1/endpoints/" + foreign_.endpoint));
  int cells = 0;
  for (const auto& one : api::all_routes()) {
    const auto holes = std::ranges::count(one.path, '{');
    // Source ids are shared by all tenants, so a free one can be created.
    if (holes == 0 || one.whose == api::belongs::to_platform
        || one.spec.id == "put_source")
      continue;
    const auto own = ids_for(one.path, own_);
    for (int hole = 0; hole < holes; ++hole)
      for (const auto& [foreign, nobody] : strangers_) {
        // Any name but an endpoint's id becomes the uid of a new endpoint.
        if (name_of(one) == "PUT /api/v1/app/{app}/endpoint/{endpoint}"
            && hole == 1 && !foreign.starts_with("ep_"))
          continue;
        ++cells;
        SCOPED_TRACE(name_of(one) + " with " + foreign);
        auto ids = own;
        ids.at(hole) = foreign;
        const auto to_foreign =
            with(key_, one.method, filled(one.path, ids), body_for(one));
        ids.at(hole) = nobody;
        const auto to_nobody =
            with(key_, one.method, filled(one.path, ids), body_for(one));
        EXPECT_EQ(to_foreign.status, 404) << to_foreign.body;
        EXPECT_EQ(to_nobody.status, 404) << to_nobody.body;
        EXPECT_EQ(said(to_foreign), said(to_nobody));
      }
  }
  EXPECT_GE(cells, 200);
  // The platform still has all of it, as it was.
  EXPECT_EQ(json_of(get("/v1/deliveries/" + foreign_.delivery)).at("state"),
            "failed");
  EXPECT_EQ(json_of(get("/v1/endpoints/" + foreign_.endpoint)), before);
}

/// What docs/security.md says, without the table.
scope scope_by_rule(const api::route& one) {
  const auto path = one.path;
  for (const auto* noun :
       {"/v1/nodes", "/v1/config", "/v1/api-keys", "/v1/audit-log",
        "/v1/sources/{id}/failures", "/v1/sources/{id}/retry",
        "/v1/sources/{id}/discard", "/v1/sources/{id}/acknowledge",
        "/v1/sequence", "/v1/disk"})
    if (path.starts_with(noun))
      return scope::admin;
  if (one.method == "GET" || path == "/v1/events/search")
    return path.ends_with("/secret") ? scope::manage : scope::read;
  return path == "/v1/events" || path == "/v1/events/batch"
                 || path.ends_with("/msg") || path.ends_with("/precheck/active")
             ? scope::ingest
             : scope::manage;
}

// L-02, TEN-02: a key of each scope opens what the documents say and nothing
// else.
TEST_F(api_matrix, EachScopeIsGoodForWhatIsDocumented) {
  for (const auto given : all_scopes) {
    scopes by;
    by.add(given);
    const auto key = make_key("\"" + std::string{to_string(given)} + "\"")
                         .at("key")
                         .get<std::string>();
    for (const auto& one : api::all_routes()) {
      if (one.spec.id == "reload_config")
        continue; // there is no configuration here
      const auto answer =
          with(key, one.method,
               filled(one.path, {"nobody", "nobody", "nobody"}), "{}");
      SCOPED_TRACE(name_of(one) + " " + std::string{to_string(given)});
      if (one.path == "/v1/session" || one.path == "/api/v1/auth/logout"
          || by.allow(scope_by_rule(one))) {
        EXPECT_NE(answer.status, 403) << answer.body;
        EXPECT_NE(answer.status, 401) << answer.body;
      } else {
        EXPECT_EQ(answer.status, 403);
        EXPECT_EQ(code_of(answer), "forbidden");
      }
    }
  }
}

} // namespace
} // namespace postrider
