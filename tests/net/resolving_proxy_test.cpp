// A proxy that resolves names, and hosts that bypass a proxy. The proxy is a
// scripted receiver, which connects nowhere.
#include "net/client/proxy_refusal.hpp"
#include "net/client/tunnel.hpp"
#include "tests/net/http_client_fixture.hpp"
#include "tests/support/dns_server.hpp"

namespace postrider::net {
namespace {

class ResolvingProxy : public ::testing::Test {
protected:
  http_client_options
  settings(std::initializer_list<std::string_view> no_proxy = {}) const {
    http_client_options options;
    options.guard.allow = {parse_network("127.0.0.1").value()};
    options.names = name_server{parse_ip("127.0.0.1").value(), names.port()};
    options.proxy = std::get<url>(parse_url(proxy.url()));
    options.proxy_credentials = "user:password";
    options.proxy_resolves = true;
    for (const auto entry : no_proxy)
      options.no_proxy.push_back(parse_no_proxy_entry(entry).value());
    return options;
  }

  std::string at(const std::string& host) const {
    return "http://" + host + ':' + std::to_string(direct.port()) + '/';
  }

  static constexpr auto credentials = "Basic dXNlcjpwYXNzd29yZA==";
  testing::dns_server names{[](const testing::dns_question& asked) {
    return std::vector<std::string>{
        asked.name.starts_with("blocked.") ? "127.0.0.2" : "127.0.0.1"};
  }};
  receiver proxy{always(answer(202))};
  receiver direct{always(answer(200))};
};

TEST_F(ResolvingProxy, GetsPlainRequestsInAbsoluteForm) {
  http_client client{settings()};
  auto request = request_to("http://shop.example:8080/in?a=1");
  request.headers.add("proxy-AUTHORIZATION", "Basic of-the-endpoint");
  for (const bool reused : {false, true}) {
    const auto result = post(client, request);
    EXPECT_EQ(result.status, 202) << result.detail;
    EXPECT_EQ(result.connection_reused, reused);
    const auto seen = proxy.arrivals().at(reused ? 1 : 0);
    EXPECT_EQ(seen.target, "http://shop.example:8080/in?a=1");
    EXPECT_EQ(seen.find("host"), "shop.example:8080");
    EXPECT_EQ(seen.find("proxy-authorization"), credentials);
    EXPECT_EQ(std::ranges::count(seen.headers, "Basic of-the-endpoint",
                                 &header::value),
              0);
  }
  EXPECT_EQ(names.lookups(), 0);
}

TEST_F(ResolvingProxy, IsAskedForATunnelToTheName) {
  proxy.behave(always(answer(403)));
  http_client client{settings()};
  for (const auto* authority :
       {"shop.example:443", "127.0.0.1:8443", "localhost:8443"}) {
    const auto result = post(client, std::string{"https://"} + authority);
    EXPECT_EQ(result.error, attempt_error::connect_failed);
    EXPECT_EQ(proxy.arrivals().back().target, authority);
    EXPECT_EQ(proxy.arrivals().back().find("proxy-authorization"), credentials);
  }
  EXPECT_EQ(proxy.count(), 3U);
  EXPECT_EQ(names.lookups(), 0);
  EXPECT_TRUE(client::tunnel("::1", 443, "")
                  .unsent()
                  .starts_with("CONNECT [::1]:443 "));
}

TEST_F(ResolvingProxy, GetsNothingThatCanBeBlockedWithoutALookup) {
  auto options = settings();
  options.guard.allow.clear();
  http_client client{options};
  for (const std::string scheme : {"http://", "https://"})
    for (const auto* host :
         {"127.0.0.1", "[::1]", "[::ffff:127.0.0.1]", "[::ffff:7f00:1]",
          "LOCALHOST.", "a.localhost", "localhost.localdomain", "billing",
          "shop.example:25", "shop.example:6379"})
      EXPECT_EQ(post(client, scheme + host).error,
                attempt_error::address_blocked)
          << scheme << host;
  options.guard.allow = {parse_network("127.0.0.9").value()};
  client.apply(make_settings(options));
  EXPECT_EQ(post(client, at("localhost")).error,
            attempt_error::address_blocked);
  EXPECT_EQ(proxy.connections(), 0);
  EXPECT_EQ(post(client, at("billing")).status, 202);
}

TEST_F(ResolvingProxy, ItsErrorPageIsNotTheReceiversResponse) {
  proxy.behave(in_turn(
      {answer(403, "squid.corp",
              {{"X-Squid-Error", "ERR_ACCESS_DENIED 0"}, {"Via", "1.1 squid"}}),
       answer(407, "", {{"Proxy-Authenticate", "Basic"}}),
       answer(403, "no", {{"Via", "1.1 squid"}})}));
  http_client client{settings()};
  const auto denied = post(client, at("shop.example"));
  EXPECT_EQ(denied.status, std::nullopt);
  EXPECT_EQ(denied.error, attempt_error::connect_failed);
  EXPECT_EQ(denied.detail, "the proxy returned 403 (ERR_ACCESS_DENIED)");
  EXPECT_EQ(denied.body_excerpt, "");
  const auto login = post(client, at("shop.example"));
  EXPECT_EQ(login.status, std::nullopt);
  EXPECT_EQ(login.error, attempt_error::proxy_failure);
  EXPECT_EQ(post(client, at("shop.example")).status, 403);
}

TEST(ProxyRefusal, BlamesTheProxyOnlyForCredentials) {
  using enum attempt_error;
  const header via{"Via", "1.1 proxy"};
  const header squid{"X-Squid-Error", "ERR_CONNECT_FAIL 111"};
  const header tinyproxy{"Server", "tinyproxy/1.11.1"};
  const header smokescreen{"X-Smokescreen-Error", "denied"};
  const header challenge{"Proxy-Authenticate", "Basic"};
  struct row {
    int status;
    std::vector<header> headers;
    attempt_error in_tunnel;
    attempt_error forwarded; ///< `none`: the receiver's response
  };
  const std::vector<row> rows{
      {407, {}, proxy_failure, proxy_failure},
      {407, {challenge, via, squid}, proxy_failure, proxy_failure},
      {407, {via}, proxy_failure, none},
      {407, {{"X-Cache", "MISS"}}, proxy_failure, none},
      {407, {{"Cache-Status", "proxy"}}, proxy_failure, none},
      {407, {via, squid}, proxy_failure, connect_failed},
      {407, {smokescreen}, connect_failed, connect_failed},
      {401, {tinyproxy}, proxy_failure, proxy_failure},
      {401, {tinyproxy, via}, proxy_failure, connect_failed},
      {401, {}, proxy_failure, none},
      {403, {}, connect_failed, none},
      {500, {tinyproxy}, connect_failed, connect_failed},
      {503, {via, squid}, connect_failed, connect_failed},
      {503, {via}, connect_failed, none},
      {200, {squid}, connect_failed, none}};
  for (const auto& each : rows) {
    SCOPED_TRACE(&each - rows.data());
    EXPECT_EQ(client::tunnel_refusal(each.status, each.headers).error,
              each.in_tunnel);
    const auto refusal = client::forwarding_refusal(each.status, each.headers);
    EXPECT_EQ(refusal ? refusal->error : none, each.forwarded);
  }
}

TEST_F(ResolvingProxy, HostsInNoProxyAreReachedDirectlyAndChecked) {
  http_client client{settings({".corp.example", "127.0.0.0/8"})};
  for (const auto* host : {"billing.corp.example", "127.0.0.1", "localhost"}) {
    ASSERT_EQ(post(client, at(host)).status, 200) << host;
    EXPECT_EQ(direct.arrivals().back().target, "/");
    EXPECT_EQ(direct.arrivals().back().find("proxy-authorization"), "");
  }
  for (const auto* host : {"blocked.corp.example", "127.0.0.2"})
    EXPECT_EQ(post(client, at(host)).error, attempt_error::address_blocked);
  EXPECT_EQ(proxy.connections(), 0);
  // It is not looked up to compare it with the networks.
  EXPECT_EQ(post(client, at("notcorp.example")).status, 202);
  EXPECT_EQ(names.lookups(), 2);
}

TEST_F(ResolvingProxy, WithoutItNoProxyAlsoMatchesANamesAddress) {
  auto options = settings({"127.0.0.1"});
  options.proxy_resolves = false;
  http_client client{options};
  EXPECT_EQ(post(client, at("billing.example")).status, 200);
  EXPECT_EQ(proxy.connections(), 0);
}

TEST_F(ResolvingProxy, TheSettingSkipsNoCheckWithoutAProxy) {
  auto options = settings();
  options.proxy.reset();
  http_client client{options};
  EXPECT_EQ(post(client, at("blocked.example")).error,
            attempt_error::address_blocked);
}

TEST_F(ResolvingProxy, BrokerStreamsAreStillResolvedAndChecked) {
  struct listener final : stream_handler {
    std::promise<attempt_error> ended;
    void on_connected() override {}
    void on_bytes(std::string_view) override {}
    void on_tick(std::chrono::steady_clock::time_point) override {}
    void on_closed(attempt_error error, const std::string&) override {
      ended.set_value(error);
    }
  };
  const auto handler = std::make_shared<listener>();
  http_client client{settings()};
  client.later([&] {
    client.open_stream(std::get<url>(parse_url(at("blocked.example"))), nullptr,
                       20s, handler);
  });
  auto ended = handler->ended.get_future();
  ASSERT_EQ(ended.wait_for(20s), std::future_status::ready);
  EXPECT_EQ(ended.get(), attempt_error::address_blocked);
  EXPECT_EQ(proxy.connections(), 0);
}

} // namespace
} // namespace postrider::net
