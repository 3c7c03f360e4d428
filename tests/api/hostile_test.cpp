// What comes from outside is a value, never a part of a question: every list
// and every id, with texts that would show it (L-04), and keys where none
// belongs (K-14).
#include "api/routes.hpp"
#include "tests/api/two_tenants.hpp"

#include <string>
#include <vector>

namespace postrider {
namespace {

class api_hostile : public two_tenants {
protected:
  /// Percent-encoded; each would end a text, a statement or a pattern.
  static constexpr std::array texts{
      "%27",
      "%27%20or%20%27%27%3D%27",
      "1%3B%20drop%20table%20postrider.tenant%3B--",
      "%22%5C%22",
      "%5C",
      "%25%5F",
      "%24%241%24%24",
      "%C0%AF",
      "%00",
      "%E2%80%AE%F0%9F%93%AE",
      "%7B%22a%22%3A1%7D",
      "-9223372036854775808",
      "99999999999999999999",
      "NaN",
      "infinity"};

  static std::vector<std::string_view> lists() {
    std::vector<std::string_view> out;
    for (const auto& one : api::all_routes())
      if (one.method == "GET" && one.path.find("health") == one.path.npos)
        out.push_back(one.path);
    return out;
  }
};

TEST_F(api_hostile, TextsInAQueryAreValuesOrRefused) {
  const std::array<std::string, 3> ids{"acme", "acme", "acme"};
  int taken = 0;
  for (const auto path : lists())
    for (const std::string name :
         {"tenant", "endpoint",     "event",       "type",     "state",
          "health", "error",        "reason",      "outcome",  "since",
          "until",  "cursor",       "limit",       "iterator", "actor",
          "action", "object",       "event_types", "after",    "before",
          "status", "with_content", "endpoints"})
      for (const std::string text : texts) {
        const auto target = filled(path, ids) + "?" + name + "=" + text;
        const auto answer = get(target);
        EXPECT_TRUE(answer.status == 200 || answer.status == 400
                    || answer.status == 404)
            << target << ": " << answer.status << " " << answer.body;
        taken += answer.status == 200;
        // The route rejects this parameter whatever its value.
        if (answer.body.find("`" + name + "` is unknown") != std::string::npos)
          break;
      }
  EXPECT_GT(taken, 100);
  EXPECT_EQ(get("/v1/tenants/other").status, 200);
}

TEST_F(api_hostile, TextsInAPathNameNothing) {
  for (const auto& one : api::all_routes()) {
    if (one.path.find('{') == one.path.npos || one.method == "PUT")
      continue;
    for (const std::string text : texts) {
      const auto answer =
          call(one.method, filled(one.path, {text, text, text}), "{}", as_json);
      EXPECT_TRUE(answer.status >= 400 && answer.status < 500)
          << one.method << " " << one.path << " " << text << ": "
          << answer.status;
    }
  }
}

// One that was changed is no cursor: never the first page, never another place.
TEST_F(api_hostile, ATamperedCursorIsRefused) {
  EXPECT_EQ(put("/v1/tenants/third", "{}").status, 201);
  for (int i = 0; i < 2; ++i) {
    add_endpoint();
    add_event();
  }
  fail_deliveries();
  for (const std::string list :
       {"/v1/endpoints", "/v1/events", "/v1/deliveries", "/v1/attempts",
        "/v1/dead-letters", "/v1/tenants", "/v1/audit-log"}) {
    const auto page = json_of(get(list + "?limit=1"));
    ASSERT_TRUE(page.at("has_more")) << list;
    const auto cursor = page.at("next_cursor").get<std::string>();
    EXPECT_EQ(get(list + "?cursor=" + cursor).status, 200);
    for (std::size_t i = 0; i < cursor.size(); ++i) {
      auto changed = cursor;
      changed[i] = changed[i] == 'A' ? 'B' : 'A';
      EXPECT_EQ(get(list + "?cursor=" + changed).status, 400)
          << list << " " << i;
    }
    EXPECT_EQ(get(list + "?cursor=" + cursor + "A").status, 400);
    EXPECT_EQ(get(list + "?cursor=" + cursor.substr(1)).status, 400);
  }
}

// K-14
TEST_F(api_hostile, AKeyCountsInItsHeaderAlone) {
  const auto anonymous = [&](std::string_view method, const std::string& target,
                             const std::string& headers,
                             const std::string& body) {
    return send(std::string{method} + " " + target + " HTTP/1.1\r\nHost: h\r\n"
                + headers + "Content-Length: " + std::to_string(body.size())
                + "\r\n\r\n" + body);
  };
  for (const std::string name :
       {"key", "token", "access_token", "api_key", "authorization"}) {
    const auto pair = name + "=" + key_;
    EXPECT_EQ(anonymous("GET", "/v1/endpoints?" + pair, "", "").status, 401);
    // Nor may it stand there beside a good one: URLs are written into logs.
    EXPECT_EQ(with(key_, "GET", "/v1/endpoints?" + pair).status, 400);
    EXPECT_EQ(anonymous("GET", "/v1/endpoints", "Cookie: " + pair + "\r\n", "")
                  .status,
              401);
    EXPECT_EQ(anonymous("POST", "/v1/events",
                        "Content-Type: application/x-www-form-urlencoded\r\n",
                        pair)
                  .status,
              401);
  }
  EXPECT_EQ(with(key_, "GET", "/v1/endpoints").status, 200);
}

} // namespace
} // namespace postrider
