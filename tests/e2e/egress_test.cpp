// Where a whole node sends to, in a network whose forbidden addresses are a
// trap, and through a proxy.
#include "tests/e2e/platform.hpp"
#include "tests/support/eventually.hpp"
#include "tests/support/forbidden_urls.hpp"
#include "tests/support/proxy_process.hpp"
#include "tests/support/trap_network.hpp"

#include <fmt/core.h>
#include <gtest/gtest.h>

#include <string_view>
#include <vector>

namespace postrider::testing {
namespace {

using namespace std::chrono_literals;

class NodeEgress : public ::testing::Test {
protected:
  void SetUp() override {
    if (const auto why = network_space::refusal(); !why.empty())
      GTEST_SKIP() << why;
    world_ = std::make_unique<trap_network>();
    receiver::options all;
    all.address = "0.0.0.0";
    all.port = 80;
    const auto leak = [](const arrival&) { return answer(200, "leak"); };
    world_->in_trap([&] { far_ = std::make_unique<receiver>(leak, all); });
    world_->at_home([&] { near_ = std::make_unique<receiver>(leak, all); });
  }

  /// 422 that names the URL, for a new endpoint and for a change of one.
  static void expect_refused(platform& here, const std::string& endpoint,
                             std::string_view url) {
    std::string text;
    for (const char c : url)
      text += c == '\\' || c == '"' ? std::string{'\\', c}
              : static_cast<unsigned char>(c) < 0x20
                  ? fmt::format("\\u{:04x}", static_cast<int>(c))
                  : std::string{c};
    for (const auto& got :
         {here.call("POST", "/v1/endpoints",
                    fmt::format(R"({{"tenant":"acme","url":"{}"}})", text)),
          here.call("PATCH", "/v1/endpoints/" + endpoint,
                    fmt::format(R"({{"url":"{}"}})", text))}) {
      EXPECT_EQ(got.status, 422) << url << got.body;
      EXPECT_NE(got.body.find(R"("pointer":"/url")"), std::string::npos)
          << url << got.body;
    }
  }

  /// Puts a URL where only SQL can, sends to it, and asks for a test of it.
  static void plant(platform& here, const std::vector<std::string_view>& urls) {
    std::vector<std::string> endpoints;
    for (std::size_t i = 0; i < urls.size(); ++i) {
      endpoints.push_back(
          here.endpoint(fmt::format("http://receiver.example/{}", i), "*",
                        R"("retry":"20ms")"));
      std::string quoted;
      for (const char c : urls[i])
        quoted += c == '\'' ? "''" : std::string{c};
      here.sql(fmt::format("update postrider.endpoint set url = '{}' where url "
                           "like '%receiver.example/{}' returning 1",
                           quoted, i));
    }
    here.send("a.b", "{}");
    ASSERT_TRUE(here.settled());
    for (std::size_t i = 0; i < urls.size(); ++i) {
      const auto got =
          here.call("POST", "/v1/endpoints/" + endpoints[i] + "/test", "{}");
      EXPECT_TRUE(got.status == 409
                  || (got.status == 200
                      && member(got.body, "error") == "address_blocked"))
          << urls[i] << got.body;
    }
  }

  static std::string ended(const platform& here, const std::string& how) {
    return here.sql("select count(*) from postrider.any_attempt where final and "
                    "outcome = 'failed' and reason "
                    + how);
  }

  std::unique_ptr<trap_network> world_;
  std::unique_ptr<receiver> far_;
  std::unique_ptr<receiver> near_;
};

// J-01, I8, URL-06: every vector of the catalogue, by every way that a URL can
// take.
TEST_F(NodeEgress, LeadsNowhereThatIsForbidden) {
  world_->at_home([&] {
    platform here;
    here.start({{"GUARD__ALLOW", ""}});
    here.tenant();
    const auto victim = here.endpoint("https://victim.example/", "none");
    const auto caught = world_->caught();
    std::vector<std::string_view> planted;
    for (const auto url : unreadable_urls) {
      expect_refused(here, victim, url);
      if (url.find('\0') == url.npos)
        planted.push_back(url);
    }
    const auto unreadable = planted.size();
    for (const auto url : inner_urls) {
      expect_refused(here, victim, url);
      planted.push_back(url);
    }
    for (const auto url : port_urls) {
      expect_refused(here, victim, url);
      planted.push_back(url);
    }
    for (const auto url : local_urls)
      expect_refused(here, victim, url);
    planted.insert(planted.end(), {"http://localhost/", "http://LOCALHOST./",
                                   "http://a.localhost/"});
    plant(here, planted);
    EXPECT_EQ(ended(here, "= 'unusable'"), std::to_string(unreadable));
    EXPECT_EQ(ended(here, "= 'blocked_address'"),
              std::to_string(planted.size() - unreadable));
    EXPECT_EQ(world_->caught(), caught);
  });
  EXPECT_EQ(far_->connections() + near_->connections(), 0);
}

// J-12, LIFE-12: its own API, its health checks and metrics, whatever is
// allowed.
TEST_F(NodeEgress, LeadsToNoServiceOfItsOwn) {
  world_->at_home([&] {
    platform here;
    here.start({{"GUARD__ALLOW", "127.0.0.0/8,0.0.0.0/8,::1"},
                {"API__LISTEN", "127.0.0.1:8080"},
                {"ADMIN__LISTEN", "0.0.0.0:9090"}});
    here.tenant();
    const auto victim = here.endpoint("https://victim.example/", "none");
    const std::vector<std::string_view> own{"http://127.0.0.1:8080/v1/events",
                                            "http://127.0.0.1:9090/metrics",
                                            "http://127.1.2.3:9090/",
                                            "http://0.0.0.0:8080/",
                                            "http://[::1]:9090/",
                                            "http://93.184.217.1:9090/"};
    for (const auto url : own)
      expect_refused(here, victim, url);
    auto planted = own;
    planted.push_back("http://localhost:9090/metrics");
    plant(here, planted);
    EXPECT_EQ(ended(here, "= 'blocked_address'"),
              std::to_string(planted.size()));
    // What else listens here is a receiver like any other.
    here.endpoint("http://127.0.0.1/", "c.d");
    here.send("c.d", "{}");
    EXPECT_TRUE(near_->wait_for(1));
  });
}

// J-12: nor when its ports are whatever was free.
TEST(NodeOnAnyPort, LeadsToNoServiceOfItsOwn) {
  platform here;
  const auto& node = here.start();
  here.tenant();
  for (const auto port : {node.api_port(), node.admin_port()}) {
    const auto url = fmt::format("http://127.0.0.1:{}/healthz", port);
    const auto got =
        here.call("POST", "/v1/endpoints",
                  fmt::format(R"({{"tenant":"acme","url":"{}"}})", url));
    EXPECT_EQ(got.status, 422) << got.body;
    here.endpoint(fmt::format("http://receiver.example/{}", port));
    here.sql(fmt::format("update postrider.endpoint set url = '{}' where url "
                         "like '%/{}' returning 1",
                         url, port));
  }
  here.send("a.b", "{}");
  ASSERT_TRUE(here.settled());
  EXPECT_EQ(here.sql("select count(*) from postrider.any_attempt where final and "
                     "reason = 'blocked_address'"),
            "2");
}

// A proxy that is away costs no attempt: what waits goes out when it is back.
TEST(NodeBehindAProxy, BlamesNoEndpointForIt) {
  if (!proxy_process::there())
    GTEST_SKIP() << "the package tinyproxy-bin is not there";
  receiver shop{[](const arrival&) { return answer(204); }};
  platform here;
  const auto port = free_port();
  auto& node =
      here.start({{"HTTP__PROXY", fmt::format("http://127.0.0.1:{}", port)}});
  here.tenant();
  here.endpoint(shop.url(), "*", R"("retry":"10ms attempts=2")");
  for (int i = 0; i < 20; ++i)
    here.send("a.b", fmt::format("{}", i));
  std::this_thread::sleep_for(1s);
  EXPECT_EQ(here.sql("select count(*) from postrider.any_attempt"), "0");
  EXPECT_EQ(shop.connections(), 0);
  const proxy_process proxy{port};
  ASSERT_TRUE(here.settled()) << node.log();
  EXPECT_EQ(here.sql("select count(*) from postrider.any_attempt where final and "
                     "outcome = 'succeeded'"),
            "20");
  for (const auto& one : sightings(shop))
    EXPECT_EQ(one.attempt, 0);
  EXPECT_NE(proxy.log().find("CONNECT 127.0.0.1:"), std::string::npos);
}

} // namespace
} // namespace postrider::testing
