// c-ares takes its search list from LOCALDOMAIN before resolv.conf.
#include "tests/net/http_client_fixture.hpp"
#include "tests/support/dns_server.hpp"

#include <cstdlib>

namespace postrider::net {
namespace {

class SearchDomains : public ::testing::Test {
protected:
  using addresses = std::vector<std::string>;

  static void SetUpTestSuite() { ::setenv("LOCALDOMAIN", "cluster.test", 1); }
  static void TearDownTestSuite() { ::unsetenv("LOCALDOMAIN"); }

  http_client_options settings(bool search) const {
    http_client_options options;
    options.guard.allow = {parse_network("127.0.0.1").value()};
    options.names = name_server{parse_ip("127.0.0.1").value(), names.port()};
    options.search_domains = search;
    return options;
  }

  std::string at(const std::string& host) const {
    return "http://" + host + ':' + std::to_string(there.port()) + '/';
  }

  testing::dns_server names{
      [](const testing::dns_question& asked) -> std::optional<addresses> {
        if (asked.name == "billing.svc.cluster.test")
          return addresses{"127.0.0.1"};
        if (asked.name == "vault.svc.cluster.test")
          return addresses{"127.0.0.2"};
        return std::nullopt;
      }};
  receiver there{always(answer(200))};
};

TEST_F(SearchDomains, FollowAReloadWhateverIsCached) {
  names.set_ttl(300);
  http_client client{settings(false)};
  EXPECT_EQ(post(client, at("billing.svc")).error, attempt_error::dns_failure);
  client.apply(make_settings(settings(true)));
  ASSERT_EQ(post(client, at("billing.svc")).status, 200);
  EXPECT_EQ(there.arrivals().at(0).find("host"),
            "billing.svc:" + std::to_string(there.port()));
  client.apply(make_settings(settings(false)));
  EXPECT_EQ(post(client, at("billing.svc")).error, attempt_error::dns_failure);
}

TEST_F(SearchDomains, BypassNoAddressCheck) {
  http_client client{settings(true)};
  EXPECT_EQ(post(client, at("vault.svc")).error,
            attempt_error::address_blocked);
}

} // namespace
} // namespace postrider::net
