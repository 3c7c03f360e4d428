#include "core/endpoint_extras.hpp"
#include "core/http/receiver_auth.hpp"
#include "tests/net/http_client_fixture.hpp"
#include "tests/net/resuming_server.hpp"
#include "tests/support/pem_text.hpp"

namespace postrider::net {
namespace {

/// The node trusts `public_ca` only.
class HttpClientOwnCa : public ::testing::Test {
protected:
  using extras_ptr = std::shared_ptr<endpoint_extras>;

  static extras_ptr trusting(const std::string& file) {
    auto extras = std::make_shared<endpoint_extras>();
    extras->authorities = std::make_shared<const ca_bundle>(
        std::get<ca_bundle>(read_ca_bundle(testing::pem_text(file), "a")));
    return extras;
  }
  static receiver::options serving(const testing::certificate_files& files) {
    receiver::options options;
    options.tls = true;
    options.certificate = files.certificate;
    options.key = files.key;
    return options;
  }
  http_client_options node_options() const {
    auto options = loopback_allowed();
    options.ca_file = public_ca.ca_file();
    return options;
  }
  attempt_result send(const std::string& where, const extras_ptr& as) {
    auto request = request_to(where);
    request.tenant = "a";
    request.extras = as;
    request.connect_timeout = 15s;
    return post(client, std::move(request));
  }
  void expect_untrusted(const std::string& where, const extras_ptr& as,
                        const std::string& why) {
    const auto result = send(where, as);
    EXPECT_EQ(result.error, attempt_error::tls_certificate) << why;
    EXPECT_NE(result.detail.find(why), std::string::npos) << result.detail;
  }

  testing::certificates public_ca;
  testing::certificates private_ca;
  testing::certificates other_ca;
  const std::vector<std::string> loopback{"IP:127.0.0.1"};
  const testing::certificate_files files =
      private_ca.issue({.names = loopback});
  const extras_ptr own = trusting(private_ca.ca_file());
  http_client client{node_options()};
};

TEST_F(HttpClientOwnCa, LendsNoConnectionToAnotherEndpoint) {
  receiver there{always(answer(200)), serving(files)};
  EXPECT_EQ(send(there.url(), own).status, 200);
  expect_untrusted(there.url(), nullptr, "needs the endpoint's ca_certificate");
  expect_untrusted(there.url(), trusting(other_ca.ca_file()),
                   "does not lead to the endpoint's ca_certificate");
  EXPECT_TRUE(send(there.url(), own).connection_reused);
  EXPECT_EQ(there.count(), 2U);
}

TEST_F(HttpClientOwnCa, LendsNoSessionToAnotherEndpoint) {
  for (const int version : {TLS1_2_VERSION, TLS1_3_VERSION}) {
    const testing::resuming_server there{files, {.version = version}};
    EXPECT_EQ(send(there.url(), own).body_excerpt, "full");
    expect_untrusted(there.url(), nullptr, "ca_certificate");
    expect_untrusted(there.url(), trusting(other_ca.ca_file()),
                     "ca_certificate");
    EXPECT_EQ(there.offers, 0);
    EXPECT_EQ(send(there.url(), own).body_excerpt, "resumed");
  }
}

TEST_F(HttpClientOwnCa, AddsToTheNodesTrust) {
  receiver there{always(answer(200)),
                 serving(public_ca.issue({.names = loopback}))};
  EXPECT_EQ(send(there.url(), own).status, 200);
}

TEST_F(HttpClientOwnCa, CanBeTheServersOwnCertificate) {
  for (const bool self_signed : {false, true}) {
    const testing::certificate_request request{.names = loopback,
                                               .self_signed = self_signed};
    const auto shown = other_ca.issue(request);
    receiver there{always(answer(200)), serving(shown)};
    EXPECT_EQ(send(there.url(), trusting(shown.certificate)).status, 200);
    // The same names, but another key.
    EXPECT_EQ(
        send(there.url(), trusting(other_ca.issue(request).certificate)).error,
        attempt_error::tls_certificate);
  }
}

TEST_F(HttpClientOwnCa, KeepsTheOtherChecks) {
  const std::vector<std::pair<testing::certificate_request, std::string>> cases{
      {{.names = {"IP:127.0.0.2"}}, "IP address mismatch"},
      {{.names = loopback, .valid_from_days = -9, .valid_to_days = -2},
       "has expired"},
      {{.names = loopback, .intermediate_missing = true}, "ca_certificate"}};
  for (const auto& [request, why] : cases)
    for (auto* issuer : {&private_ca, &public_ca}) {
      receiver there{always(answer(200)), serving(issuer->issue(request))};
      expect_untrusted(there.url(), own, why);
    }
  for (const auto* name : {"DNS:other.example", "DNS:local*", "IP:127.0.0.1"}) {
    const auto shown =
        private_ca.issue({.common_name = "localhost", .names = {name}});
    receiver there{always(answer(200)), serving(shown)};
    const auto by_name = "https://localhost:" + std::to_string(there.port());
    expect_untrusted(by_name, own, "hostname mismatch");
    expect_untrusted(by_name, trusting(shown.certificate), "hostname mismatch");
  }
}

TEST_F(HttpClientOwnCa, CoversTheTokenServerAndLendsNoToken) {
  receiver tokens{
      always(answer(200, R"({"access_token":"t1","expires_in":3600})")),
      serving(files)};
  receiver there{always(answer(200)),
                 serving(public_ca.issue({.names = loopback}))};
  const auto without = std::make_shared<endpoint_extras>();
  for (const auto& each : {own, without})
    use_auth({{"type", "oauth2"},
              {"token_url", tokens.url()},
              {"client_id", "id"},
              {"client_secret", "secret"}},
             "a", *each);
  EXPECT_EQ(send(there.url(), own).status, 200);
  EXPECT_EQ(send(there.url(), without).error, attempt_error::token_failure);
  EXPECT_EQ(send(there.url(), own).status, 200);
  EXPECT_EQ(tokens.count(), 1U);
  EXPECT_EQ(there.count(), 2U);
}

} // namespace
} // namespace postrider::net
