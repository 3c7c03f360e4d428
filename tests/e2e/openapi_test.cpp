#include "tests/api/described.hpp"
#include "tests/e2e/platform.hpp"
#include "tests/support/eventually.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <vector>

namespace postrider::testing {
namespace {

using nlohmann::json;

/// One operation of the document.
struct described {
  std::string method;
  std::string path;
  json said;
};

/// What makes things first, what takes them away last.
int turn_of(const described& one) {
  const bool of_one = one.path.find('{') != std::string::npos;
  if (one.method == "PUT")
    return 0;
  if (one.method == "POST")
    return of_one ? 3 : 1;
  if (one.method == "GET")
    return 2;
  return one.method == "PATCH" ? 4 : 5;
}

class OpenApi : public ::testing::Test {
protected:
  void SetUp() override {
    platform_.start();
    platform_.tenant();
    platform_.endpoint(refusing_.url());
    platform_.send("order.paid", "1");
    ASSERT_TRUE(platform_.settled());
    platform_.sql(R"(
      with added as (
        insert into postrider.source (name, kind, owner_name, expires_at, state,
                                      retained_wal, error, error_at,
                                      slot_loss, slot_lost_at)
        values ('shop', 'postgresql-replication', 'a', now(), 'blocked', 1,
                'row 17 failed', now(), 'dropped', now())
        returning name)
      insert into postrider.source_failure (source, row_id, reason, requested)
      select name, '17', 'the payload is null', 'retry' from added
      returning source)");
    platform_.call("PUT", "/v1/sources/webhooks",
                   R"({"tenant":"acme","provider":"hmac","secret":"s"})");
    const auto served = platform_.call("GET", "/openapi.json");
    ASSERT_EQ(served.status, 200);
    document_ = json::parse(served.body);
  }

  std::vector<described> all() const {
    std::vector<described> out;
    for (const auto& [path, calls] : document_.at("paths").items())
      for (const auto& [method, said] : calls.items())
        if (method != "parameters") {
          out.push_back({method, path, said});
          std::ranges::transform(method, out.back().method.begin(), [](char c) {
            return static_cast<char>(c & ~0x20);
          });
        }
    std::ranges::stable_sort(out, {}, turn_of);
    return out;
  }

  /// One that is there, for the first hole of a path; empty when the list of
  /// such things is.
  std::string id_for(const std::string& path) {
    const auto list = platform_.call("GET", path.substr(0, path.find("/{")));
    if (list.status != 200)
      return "";
    const auto rows = json::parse(list.body).at("data");
    if (rows.empty())
      return "";
    return rows[0].contains("id") ? rows[0].at("id") : rows[0].at("name");
  }

  void walk(const described& one) {
    auto path = one.path;
    bool there = true;
    while (path.find('{') != std::string::npos) {
      const auto id = id_for(path);
      there = there && (!id.empty() || one.method == "PUT");
      const auto at = path.find('{');
      path.replace(at, path.find('}') + 1 - at, id.empty() ? "none" : id);
    }
    // An endpoint has such a key only where it was asked for.
    if (const auto end = path.find("/public-key"); end != path.npos)
      platform_.call("PATCH", path.substr(0, end), R"({"signature":"v1 v1a"})");
    if (path == "/v1/search")
      return check(one, path, there, platform_.call("GET", path + "?q=acme"));
    if (!one.said.contains("requestBody"))
      return check(one, path, there, platform_.call(one.method, path));
    for (const auto& [type, form] :
         one.said.at("requestBody").at("content").items()) {
      ASSERT_TRUE(form.contains("example")) << one.method << " " << one.path;
      check(one, path, there,
            platform_.call(one.method, path, form.at("example").dump(),
                           {{"Content-Type", type}}));
    }
  }

  void check(const described& one, const std::string& path, bool there,
             const raw_answer& answer) {
    const auto what = one.method + " " + path + "\n" + answer.body;
    EXPECT_EQ(undescribed(document_, one.method, path, answer), "") << what;
    // What is described works, unless the state of things forbids it.
    EXPECT_TRUE(there ? answer.status < 300 || answer.status == 409
                      : answer.status == 404)
        << answer.status << " " << what;
  }

  receiver refusing_{[](const arrival&) { return answer(400); }};
  platform platform_;
  json document_;
};

} // namespace

// Every operation of the served document, on a whole node.
TEST_F(OpenApi, IsWhatANodeDoes) {
  const auto described = all();
  EXPECT_GT(described.size(), 40u);
  for (const auto& one : described)
    walk(one);
}

} // namespace postrider::testing
