// Through a forward proxy: Debian's tinyproxy, and receivers that answer as no
// proxy should.
#include "net/client/tunnel.hpp"
#include "tests/net/http_client_fixture.hpp"
#include "tests/support/certificates.hpp"
#include "tests/support/dns_server.hpp"
#include "tests/support/proxy_process.hpp"

namespace postrider::net {
namespace {

using testing::free_port;
using testing::proxy_process;

http_client_options through(const std::string& proxy) {
  auto options = loopback_allowed();
  options.proxy = std::get<url>(parse_url(proxy));
  return options;
}

class HttpClientProxy : public ::testing::Test {
protected:
  void SetUp() override {
    if (!proxy_process::there())
      GTEST_SKIP() << "the package tinyproxy-bin is not there";
  }
};

TEST_F(HttpClientProxy, GoesThroughATunnelToTheJudgedAddress) {
  const proxy_process proxy;
  testing::certificates authority;
  const auto files = authority.issue({.names = {"DNS:shop.bench.example"}});
  receiver::options secured;
  secured.tls = true;
  secured.certificate = files.certificate;
  secured.key = files.key;
  receiver plain{always(answer(200, "plain"))};
  receiver tls{always(answer(200, "tls")), secured};
  testing::dns_server names{[](const testing::dns_question&) {
    return std::vector<std::string>{"10.0.0.1", "127.0.0.1"};
  }};
  auto options = through(proxy.url());
  options.ca_file = authority.ca_file();
  options.names = name_server{parse_ip("127.0.0.1").value(), names.port()};
  http_client client{options};
  const auto at = [](const char* scheme, const receiver& there) {
    return std::string{scheme}
           + "://shop.bench.example:" + std::to_string(there.port()) + "/";
  };
  for (const bool reused : {false, true}) {
    if (!over_http2()) {
      const auto first = post(client, at("http", plain));
      EXPECT_EQ(first.body_excerpt, "plain") << first.detail;
    }
    const auto second = post(client, at("https", tls));
    EXPECT_EQ(second.body_excerpt, "tls") << second.detail;
    EXPECT_EQ(second.connection_reused, reused);
  }
  // The proxy looks nothing up: what it was asked for is what was judged.
  const auto log = proxy.log();
  EXPECT_NE(log.find("CONNECT 127.0.0.1:" + std::to_string(tls.port())),
            std::string::npos)
      << log;
  EXPECT_EQ(log.find("bench.example"), std::string::npos);
  EXPECT_EQ(tls.arrivals().at(0).server_name, "shop.bench.example");
  EXPECT_EQ(tls.arrivals().at(0).find("proxy-authorization"), "");
}

TEST_F(HttpClientProxy, IsAskedForNothingThatTheGuardRefuses) {
  const proxy_process proxy;
  http_client client{through(proxy.url())};
  for (const auto* url :
       {"http://10.0.0.1/", "http://169.254.169.254/", "http://127.0.0.1:22/"})
    EXPECT_EQ(post(client, url).error, attempt_error::address_blocked) << url;
  EXPECT_EQ(proxy.log().find("CONNECT"), std::string::npos) << proxy.log();
}

TEST_F(HttpClientProxy, GivesItsCredentialsToTheProxyAlone) {
  const proxy_process proxy{free_port(), "BasicAuth postrider s3cret\n"};
  receiver there{always(answer(200))};
  auto options = through(proxy.url());
  {
    http_client without{options};
    const auto result = post(without, there.url());
    EXPECT_EQ(result.error, attempt_error::proxy_failure) << result.detail;
  }
  options.proxy_credentials = "postrider:s3cret";
  http_client client{options};
  EXPECT_EQ(post(client, there.url()).status, 200);
  EXPECT_EQ(there.arrivals().at(0).find("proxy-authorization"), "");
}

// What is wrong with the proxy itself is not the endpoint's fault, what it
// can't reach is.
TEST_F(HttpClientProxy, TellsItsOwnFaultFromTheReceivers) {
  {
    const proxy_process proxy;
    http_client client{through(proxy.url())};
    const auto dead =
        post(client, "http://127.0.0.1:" + std::to_string(free_port()) + "/");
    EXPECT_EQ(dead.error, attempt_error::connect_failed) << dead.detail;
  }
  receiver there{always(answer(200))};
  for (const auto& gone : {"http://127.0.0.1:" + std::to_string(free_port()),
                           std::string{"http://nowhere.invalid:3128"}}) {
    http_client client{through(gone)};
    const auto result = post(client, there.url());
    EXPECT_EQ(result.error, attempt_error::proxy_failure) << result.detail;
  }
  EXPECT_EQ(there.connections(), 0);
}

// A second address is tried when the proxy can't reach the first one.
TEST(HttpClientTunnel, AsksForEachJudgedAddress) {
  receiver proxy{[](const arrival& one) -> script {
    if (one.target.starts_with("127.0.0.1:"))
      return {write("HTTP/1.1 502 Bad Gateway\r\n\r\n"), close_now};
    if (one.target.starts_with("127.0.0.2:"))
      return {write("HTTP/1.1 200 Connection established\r\n\r\n"), keep};
    return answer(201);
  }};
  testing::dns_server names{[](const testing::dns_question&) {
    return std::vector<std::string>{"127.0.0.1", "127.0.0.2"};
  }};
  auto options = through(proxy.url());
  options.names = name_server{parse_ip("127.0.0.1").value(), names.port()};
  http_client client{options};
  const auto result = post(client, "http://two.bench.example/x");
  EXPECT_EQ(result.status, 201) << result.detail;
  EXPECT_EQ(proxy.arrivals().back().target, "/x");
  EXPECT_EQ(proxy.arrivals().back().find("host"), "two.bench.example");
}

TEST(HttpClientTunnel, OpensOnAnyComplete2xxHead) {
  for (const auto* response :
       {"HTTP/1.0 200 Connection established\r\nProxy-agent: x\r\n\r\n",
        "HTTP/1.1 200\n\n",
        "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n",
        "HTTP/1.1 200 OK\r\nContent-Length: 9\r\nConnection: close\r\n\r\n",
        "HTTP/1.1 200 OK\r\nProxy Agent: x\r\n\r\n"}) {
    client::tunnel tunnel{"127.0.0.1", 443, ""};
    EXPECT_EQ(tunnel.feed(response), client::tunnel::state::open) << response;
  }
}

TEST(HttpClientTunnel, TakesNothingElseForATunnel) {
  const script answers[]{
      // An answer to a request that was not made yet.
      {write("HTTP/1.1 200 OK\r\n\r\nHTTP/1.1 200 OK\r\n\r\n"), keep},
      {write("HTTP/1.1 302 Found\r\nLocation: http://127.0.0.1/\r\n\r\n"),
       keep},
      {write("HTTP/1.1 403 Forbidden\r\n\r\n"), keep},
      {write("HTTP/1.1 100 Continue\r\n\r\n"), keep},
      {write("SSH-2.0-OpenSSH\r\n"), keep},
      {write("HTTP/1.1 200 OK\r\nX: " + std::string(20'000, 'x')), keep},
      {close_now},
      {reset_now}};
  for (const auto& each : answers) {
    receiver proxy{always(each)};
    http_client client{through(proxy.url())};
    const auto result = post(client, "http://127.0.0.1:8009/");
    EXPECT_EQ(result.error, attempt_error::connect_failed) << result.detail;
    EXPECT_EQ(result.status, std::nullopt);
    EXPECT_EQ(proxy.arrivals().size(), 1u);
  }
  // One that says nothing at all.
  receiver silent{always({pause(5s)})};
  http_client client{through(silent.url())};
  auto request = request_to("http://127.0.0.1:8009/");
  request.connect_timeout = 200ms;
  EXPECT_EQ(post(client, std::move(request)).error,
            attempt_error::connect_timeout);
}

} // namespace
} // namespace postrider::net
