#include "tests/net/http_client_fixture.hpp"
#include "tests/support/dns_server.hpp"
#include "tests/support/network_space.hpp"

namespace postrider::net {
namespace {

using testing::network_space;

class HttpClientIsolation : public ::testing::Test {
protected:
  void SetUp() override {
    if (const auto why = network_space::refusal(); !why.empty())
      GTEST_SKIP() << why;
    network_.emplace("postrider-isolation"
                     + std::to_string(network_space::fresh_number()));
  }

  std::optional<network_space> network_;
};

TEST_F(HttpClientIsolation, MissingIpv6IsNotAResourceShortage) {
  network_->ip("-6 address flush dev lo");
  network_->inside([] {
    http_client client{loopback_allowed()};
    const auto result = post(client, "http://[::1]:8080/");
    EXPECT_EQ(to_string(result.error), "network_unreachable") << result.detail;
    receiver ipv4{always(answer(200))};
    const auto dual_stack = "http://localhost:" + std::to_string(ipv4.port());
    EXPECT_EQ(post(client, dual_stack).status, 200);
  });
}

TEST_F(HttpClientIsolation, ALookupOvertakesHangingOnes) {
  network_->inside([] {
    testing::dns_server names{[](const testing::dns_question&) {
      return std::vector<std::string>{"127.0.0.1"};
    }};
    receiver healthy{always(answer(200))};
    auto options = loopback_allowed();
    options.names = name_server{parse_ip("127.0.0.1").value(), names.port()};
    std::atomic<int> ended{0};
    http_client client{options};
    const auto to = [&](const std::string& host) {
      auto request =
          request_to("http://" + host + ":" + std::to_string(healthy.port()));
      request.connect_timeout = 10s;
      return request;
    };
    for (int i = 0; i < 50; ++i)
      client.send(to("n" + std::to_string(i) + ".hang.example"),
                  [&](const attempt_result&) { ++ended; });
    EXPECT_EQ(post(client, to("healthy.example")).status, 200);
    EXPECT_EQ(ended, 0);
  });
}

} // namespace
} // namespace postrider::net
