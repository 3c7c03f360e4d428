// Probes of a host whose DNS record changes. The old address answers 503.
#include "tests/net/http_client_fixture.hpp"
#include "tests/support/certificates.hpp"
#include "tests/support/dns_server.hpp"
#include "tests/support/proxy_process.hpp"

namespace postrider::net {
namespace {

class HttpClientMove : public ::testing::Test {
protected:
  using addresses = std::vector<std::string>;
  enum class record : std::uint8_t { old_host, new_host, both, missing };

  receiver::options listening(const std::string& address,
                              std::uint16_t port = 0) const {
    receiver::options options;
    options.tls = true;
    options.certificate = files.certificate;
    options.key = files.key;
    options.address = address;
    options.port = port;
    return options;
  }

  http_client_options settings() const {
    auto options = loopback_allowed();
    options.ca_file = authority.ca_file();
    options.names = name_server{parse_ip("127.0.0.1").value(), names.port()};
    return options;
  }

  http_request request(bool probe = false) const {
    auto made = request_to(
        "https://shop.example:" + std::to_string(old_host.port()) + '/');
    made.connect_timeout = made.timeout = 20s;
    made.resolve_again = probe;
    return made;
  }

  std::future<attempt_result> start(http_request what) {
    const auto promise = std::make_shared<std::promise<attempt_result>>();
    client.send(std::move(what), [promise](attempt_result result) {
      promise->set_value(std::move(result));
    });
    return promise->get_future();
  }

  testing::certificates authority;
  const decltype(authority.issue({})) files =
      authority.issue({.names = {"DNS:shop.example", "DNS:localhost"}});
  std::atomic<record> now{record::old_host};
  testing::dns_server names{
      [this](const testing::dns_question&) -> std::optional<addresses> {
        switch (now) {
        case record::old_host:
          return addresses{"127.0.0.1"};
        case record::new_host:
          return addresses{"127.0.0.2"};
        case record::both:
          return addresses{"127.0.0.2", "127.0.0.1"};
        default:
          return std::nullopt;
        }
      }};
  receiver old_host{always(answer(503)), listening("127.0.0.1")};
  receiver new_host{always(answer(200)),
                    listening("127.0.0.2", old_host.port())};
  http_client client{settings()};
};

TEST_F(HttpClientMove, AProbeAndWhatFollowsLeaveTheOldAddress) {
  ASSERT_EQ(post(client, request()).status, 503);
  now = record::new_host;
  EXPECT_EQ(post(client, request()).status, 503);
  EXPECT_EQ(post(client, request(true)).status, 200);
  EXPECT_EQ(client.gauges().idle, 1U);
  EXPECT_EQ(post(client, request()).status, 200);
  EXPECT_EQ(new_host.connections(), 1);
}

TEST_F(HttpClientMove, ABusyConnectionEndsItsRequestAndIsNotUsedAgain) {
  std::atomic<bool> released{false};
  old_host.behave([&](const arrival&) {
    EXPECT_TRUE(eventually([&] { return released.load(); }));
    return answer(503);
  });
  auto slow = start(request());
  ASSERT_TRUE(old_host.wait_for(1));
  now = record::new_host;
  EXPECT_EQ(post(client, request(true)).status, 200);
  released = true;
  EXPECT_EQ(slow.get().status, 503);
  EXPECT_EQ(post(client, request()).status, 200);
}

TEST_F(HttpClientMove, AnAddressThatStaysKeepsItsConnection) {
  ASSERT_EQ(post(client, request()).status, 503);
  now = record::both;
  for (int probe = 0; probe < 3; ++probe)
    EXPECT_TRUE(post(client, request(true)).connection_reused);
  EXPECT_EQ(names.lookups(), 4);
}

TEST_F(HttpClientMove, AProbeRespectsTheTtl) {
  names.set_ttl(300);
  ASSERT_EQ(post(client, request()).status, 503);
  now = record::new_host;
  EXPECT_EQ(post(client, request(true)).status, 503);
  EXPECT_EQ(names.lookups(), 1);
}

TEST_F(HttpClientMove, OnlyAnAnswerOfTheNameServerEndsAConnection) {
  ASSERT_EQ(post(client, request()).status, 503);
  auto probe = request(true);
  probe.connect_timeout = 200ms;
  using mood = testing::dns_server::mood;
  for (const auto trouble : {mood::failing, mood::silent}) {
    names.be(trouble);
    EXPECT_EQ(post(client, probe).status, 503);
  }
  names.be(mood::answering);
  now = record::missing;
  EXPECT_EQ(post(client, request(true)).error, attempt_error::dns_failure);
}

TEST_F(HttpClientMove, StoppingCancelsAProbeThatAwaitsItsLookup) {
  ASSERT_EQ(post(client, request()).status, 503);
  names.be(testing::dns_server::mood::silent);
  auto probe = start(request(true));
  ASSERT_TRUE(eventually([&] { return client.gauges().active == 1; }));
  client.stop();
  EXPECT_EQ(probe.get().error, attempt_error::cancelled);
}

TEST_F(HttpClientMove, ADialToTheOldAddressServesOnlyItsOwnRequest) {
  std::atomic<bool> released{false};
  // It delays the first tunnel, and itself answers what is sent through one.
  const receiver proxy{[&](const arrival& one) -> script {
    if (one.target == "/")
      return answer(one.connection == 0 ? 503 : 200);
    EXPECT_TRUE(eventually([&] { return one.connection > 0 || released; }));
    return {write("HTTP/1.1 200 OK\r\n\r\n"), keep};
  }};
  auto options = settings();
  options.proxy = std::get<url>(parse_url(proxy.url()));
  client.apply(make_settings(options));
  auto plain = request();
  plain.target.tls = false;
  auto slow = start(plain);
  ASSERT_TRUE(proxy.wait_for(1));
  now = record::new_host;
  auto probe = plain;
  probe.resolve_again = true;
  EXPECT_EQ(post(client, probe).status, 200);
  released = true;
  EXPECT_EQ(slow.get().status, 503);
  EXPECT_EQ(post(client, plain).status, 200);
}

TEST_F(HttpClientMove, AProbeReplacesAnOldTunnelToAName) {
  if (!testing::proxy_process::there())
    GTEST_SKIP() << "the package tinyproxy-bin is not installed";
  const testing::proxy_process proxy;
  auto options = settings();
  options.proxy = std::get<url>(parse_url(proxy.url()));
  options.proxy_resolves = true;
  client.apply(make_settings(options));
  auto local = request();
  local.target.host = "localhost";
  ASSERT_EQ(post(client, local).status, 503);
  for (int second = 0; second < 10; ++second) {
    std::this_thread::sleep_for(1s);
    EXPECT_TRUE(post(client, local).connection_reused);
  }
  local.resolve_again = true;
  const auto probe = post(client, local);
  EXPECT_EQ(probe.status, 503);
  EXPECT_FALSE(probe.connection_reused);
}

TEST_F(HttpClientMove, AProbeLeavesATunnelToTheOldAddress) {
  if (!testing::proxy_process::there())
    GTEST_SKIP() << "the package tinyproxy-bin is not installed";
  const testing::proxy_process proxy;
  auto options = settings();
  options.proxy = std::get<url>(parse_url(proxy.url()));
  client.apply(make_settings(options));
  ASSERT_EQ(post(client, request()).status, 503);
  EXPECT_TRUE(post(client, request(true)).connection_reused);
  now = record::new_host;
  EXPECT_EQ(post(client, request(true)).status, 200);
}

} // namespace
} // namespace postrider::net
