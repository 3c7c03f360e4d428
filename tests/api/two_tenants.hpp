#pragma once

#include "tests/api/keyed_catalog.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <string>
#include <string_view>

namespace postrider {

/// Two tenants with one of everything each, and a key of the first.
class two_tenants : public keyed_catalog {
protected:
  struct things {
    std::string tenant;
    std::string endpoint;
    std::string event;
    std::string delivery;
    std::string attempt;
    std::string operation = {};
    std::string portal_link = "pl_none";
  };

  void SetUp() override {
    keyed_catalog::SetUp();
    EXPECT_EQ(put("/v1/tenants/other", "{}").status, 201);
    own_ = make_things("acme");
    foreign_ = make_things("other");
    key_ = make_key(R"("ingest","manage")", R"("tenant":"acme")")
               .at("key")
               .get<std::string>();
  }

  things make_things(const std::string& tenant) {
    things out{tenant, {}, {}, {}, {}, {}};
    out.endpoint = json_of(post("/v1/endpoints",
                                R"({"types":["*"],"url":"https://h.example/",)"
                                R"("tenant":")"
                                    + tenant + "\"}"),
                           201)
                       .at("id");
    out.event =
        json_of(post("/v1/events", R"({"type":"a.b","payload":1,"id":"own-1",)"
                                   R"("tenant":")"
                                       + tenant + "\"}"),
                201)
            .at("id");
    EXPECT_EQ(
        put("/v1/sources/" + tenant,
            R"({"provider":"github","secret":"s","tenant":")" + tenant + "\"}")
            .status,
        201);
    fail_deliveries();
    out.delivery =
        json_of(get("/v1/deliveries?tenant=" + tenant)).at("data")[0].at("id");
    out.attempt = json_of(get("/v1/attempts?endpoint=" + out.endpoint))
                      .at("data")[0]
                      .at("id");
    return out;
  }

  std::string make_operation(const std::string& tenant) {
    return json_of(post("/v1/replays",
                        R"({"filter":{"tenant":")" + tenant + R"("}})"),
                   202)
        .at("id");
  }

  /// What somebody has for each placeholder, by the word before it.
  static std::array<std::string, 3> ids_for(std::string_view path,
                                            const things& of) {
    const std::map<std::string_view, std::string> by{
        {"tenants", of.tenant},
        {"app", of.tenant},
        {"endpoints", of.endpoint},
        {"endpoint", of.endpoint},
        {"events", of.event},
        {"msg", of.event},
        {"deliveries", of.delivery},
        {"attempts", of.attempt},
        {"operations", of.operation},
        {"background-task", of.operation},
        {"event-types", "a.b"},
        {"event-type", "a.b"},
        {"attempt", of.attempt},
        {"sources", of.tenant},
        {"app-portal-access", of.tenant},
        {"portal", of.portal_link}};
    std::array<std::string, 3> out;
    std::size_t at = 0;
    std::string_view before;
    for (std::size_t from = 1; from < path.size();) {
      const auto end = std::min(path.find('/', from), path.size());
      const auto word = path.substr(from, end - from);
      if (word.starts_with('{')) {
        const auto found = by.find(before);
        EXPECT_NE(found, by.end())
            << path << ": say here what `" << before << "` are of a tenant";
        out.at(at++) = found == by.end() ? "" : found->second;
      }
      before = word;
      from = end + 1;
    }
    return out;
  }

  /// A path of the table with these in the place of its placeholders.
  static std::string filled(std::string_view path,
                            const std::array<std::string, 3>& by) {
    std::string out{path};
    for (const auto& one : by) {
      const auto at = out.find('{');
      if (at == out.npos)
        break;
      out.replace(at, out.find('}') + 1 - at, one);
    }
    return out;
  }

  /// Without what differs from call to call.
  static nlohmann::json said(const testing::raw_answer& answer) {
    if (answer.body.empty())
      return nullptr;
    auto body = nlohmann::json::parse(answer.body);
    body.erase("request_id");
    body.erase("instance");
    return body;
  }

  std::size_t count(const std::string& list) {
    return json_of(with(key_, "GET", list)).at("data").size();
  }

  things own_;
  things foreign_;
  std::string key_;
};

} // namespace postrider
