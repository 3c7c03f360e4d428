// L-14: what a node answers to whoever asks without a key, and to a page in
// somebody's browser.
#include "api/routes.hpp"
#include "tests/e2e/platform.hpp"
#include "tests/support/paths.hpp"

#include <fmt/core.h>
#include <gtest/gtest.h>

#include <fstream>
#include <regex>
#include <set>

namespace postrider::testing {
namespace {

/// The rows of docs/security.md, as `api /path` and `admin /path`.
std::set<std::string> documented_as_open() {
  std::ifstream in{testing::source_path("docs/security.md")};
  const std::regex row{R"(\| `(api|admin)\.listen` \| `(/[^`]*)` \|.*)"};
  std::set<std::string> out;
  std::smatch found;
  for (std::string line; std::getline(in, line);)
    if (std::regex_match(line, found, row))
      out.insert(found.str(1) + " " + found.str(2));
  return out;
}

/// Every path of the API and what people leave open elsewhere.
std::set<std::string> paths_to_try(const std::string& endpoint) {
  std::set<std::string> out{
      "/",           "/healthz",     "/readyz",    "/startupz",
      "/metrics",    "/favicon.ico", "/debug",     "/debug/pprof/",
      "/status",     "/config",      "/env",       "/.env",
      "/docs",       "/admin",       "/v1",        "/v1/",
      "/robots.txt", "/index.html",  "/health",    "/openapi.json",
      "/openapi",    "/swagger",     "//metrics",  "/metrics/",
      "/v1/metrics", "/shutdown",    "/.git/HEAD", "*"};
  out.insert({"/api/v1/health/ping", "/api/v1/openapi.json"});
  for (const auto& one : api::all_routes()) {
    std::string path{one.path};
    for (auto at = path.find('{'); at != path.npos; at = path.find('{'))
      path.replace(at, path.find('}') + 1 - at, endpoint);
    out.insert(path);
  }
  return out;
}

raw_answer ask_without_key(std::uint16_t port, const std::string& method,
                           const std::string& path) {
  const auto got = testing::exchange(
      port, fmt::format("{} {} HTTP/1.1\r\nHost: h\r\nConnection: close\r\n"
                        "Origin: https://evil.example\r\n"
                        "Access-Control-Request-Method: POST\r\n"
                        "Cookie: key=1\r\nContent-Length: 0\r\n\r\n",
                        method, path));
  return got.value_or(raw_answer{});
}

/// Nothing lets a page of another origin read it, nothing is kept for the next
/// visit, and no browser takes it for a page.
void expect_nothing_for_browsers(const raw_answer& got) {
  for (const auto& [name, value] : got.headers) {
    const std::string text{name};
    EXPECT_FALSE(same_header_name(text.substr(0, 15), "access-control-"))
        << text;
    EXPECT_FALSE(same_header_name(text, "set-cookie"));
  }
  EXPECT_EQ(got.find("x-content-type-options"), "nosniff");
  EXPECT_EQ(got.find("cache-control"), "no-store");
  EXPECT_EQ(got.find("content-type").find("html"), std::string::npos);
}

TEST(OpenRoutes, AreThoseOfTheDocumentAndNameNobody) {
  receiver shop{[](const arrival&) { return answer(500, "marker-answer"); }};
  platform here;
  const auto& node = here.start();
  here.tenant();
  ASSERT_EQ(
      here.call("PUT", "/v1/tenants/marker-tenant", R"({"name":"marker-name"})")
          .status,
      201);
  const auto endpoint =
      here.endpoint(shop.url("/marker-path"), "*", R"("retry":"20ms")");
  here.send("marker.type", R"("marker-payload")",
            R"("ordering_key":"marker-key")");
  ASSERT_TRUE(here.settled());
  std::set<std::string> open;
  for (const auto& [name, port] :
       {std::pair{"api", node.api_port()}, {"admin", node.admin_port()}})
    for (const auto& path : paths_to_try(endpoint))
      for (const auto* method : {"GET", "POST", "PUT", "DELETE", "OPTIONS"}) {
        SCOPED_TRACE(fmt::format("{} {} {}", name, method, path));
        const auto got = ask_without_key(port, method, path);
        // Preflights for portal tokens; see tests/api/portal_routes_test.py.
        if (std::string_view{method} == "OPTIONS" && port == node.api_port()
            && path.starts_with("/api/v1/") && got.status == 204)
          continue;
        expect_nothing_for_browsers(got);
        if (got.status >= 400 && got.status < 500)
          continue;
        EXPECT_STREQ(method, "GET");
        open.insert(fmt::format("{} {}", name, path));
        EXPECT_EQ(got.body.find("marker"), std::string::npos) << got.body;
        EXPECT_EQ(got.body.find(endpoint), std::string::npos) << got.body;
        EXPECT_EQ(got.body.find(here.key()), std::string::npos);
      }
  EXPECT_EQ(open, documented_as_open());
}

} // namespace
} // namespace postrider::testing
