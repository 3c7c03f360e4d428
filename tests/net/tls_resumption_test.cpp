#include "core/endpoint_extras.hpp"
#include "net/client/tls/tls.hpp"
#include "net/client/tls/tls_groups.hpp"
#include "net/client/tls/tls_session_cache.hpp"
#include "tests/net/http_client_fixture.hpp"
#include "tests/net/resuming_server.hpp"

#include <openssl/pem.h>

#include <fstream>
#include <random>
#include <sstream>

namespace postrider::net {
namespace {

using testing::resuming_server;
using on_session = resuming_server::on_session;

class TlsResumption : public ::testing::Test {
protected:
  http_client_options trusting() const {
    auto options = loopback_allowed();
    options.ca_file = authority.ca_file();
    return options;
  }

  static http_request as_tenant(const std::string& where,
                                const std::string& tenant = "a") {
    auto request = request_to(where);
    request.tenant = tenant;
    request.connect_timeout = 15s;
    return request;
  }

  /// What the server says about the handshake, or the error.
  static std::string handshake(http_client& by, http_request request) {
    const auto result = post(by, std::move(request));
    return result.status == 200 ? result.body_excerpt
                                : "failed: " + result.detail;
  }
  std::string handshake(const resuming_server& with,
                        const std::string& tenant = "a") {
    return handshake(client, as_tenant(with.url(), tenant));
  }

  std::shared_ptr<const endpoint_extras> new_identity() {
    const auto text = [](const std::string& file) {
      std::ostringstream all;
      all << std::ifstream{file}.rdbuf();
      return all.str();
    };
    const auto ours = authority.issue({.common_name = "shop"});
    auto extras = std::make_shared<endpoint_extras>();
    extras->identity = std::make_shared<const client_identity>(
        std::get<client_identity>(read_client_identity(
            text(ours.certificate), text(ours.key), "a", {})));
    return extras;
  }

  /// A self-signed certificate for 127.0.0.1.
  testing::certificate_files expiring_in(long seconds) {
    auto made =
        authority.issue({.names = {"IP:127.0.0.1"}, .self_signed = true});
    const auto open = [](const std::string& file, const char* mode) {
      return std::unique_ptr<BIO, decltype(&BIO_free)>{
          BIO_new_file(file.c_str(), mode), BIO_free};
    };
    auto* certificate = PEM_read_bio_X509(open(made.certificate, "r").get(),
                                          nullptr, nullptr, nullptr);
    auto* key = PEM_read_bio_PrivateKey(open(made.key, "r").get(), nullptr,
                                        nullptr, nullptr);
    X509_gmtime_adj(X509_getm_notAfter(certificate), seconds);
    X509_sign(certificate, key, EVP_sha256());
    PEM_write_bio_X509(open(made.certificate, "w").get(), certificate);
    X509_free(certificate);
    EVP_PKEY_free(key);
    return made;
  }

  testing::certificates authority;
  testing::certificate_files files =
      authority.issue({.names = {"IP:127.0.0.1,IP:127.0.0.2"}});
  http_client_settings settings = make_settings(trusting());
  http_client client{settings};
};

class TlsResumptionByVersion : public TlsResumption,
                               public ::testing::WithParamInterface<int> {};
INSTANTIATE_TEST_SUITE_P(Tls, TlsResumptionByVersion,
                         ::testing::Values(TLS1_2_VERSION, TLS1_3_VERSION));

TEST_P(TlsResumptionByVersion, ResumesAndCounts) {
  const resuming_server there{files, {.version = GetParam()}};
  EXPECT_EQ(handshake(there), "full");
  for (int i = 0; i < 4; ++i)
    EXPECT_EQ(handshake(there), "resumed");
  EXPECT_EQ(client.meters().tls_full.value(), 1U);
  EXPECT_EQ(client.meters().tls_resumed.value(), 4U);
}

TEST_P(TlsResumptionByVersion, ResumesAfterAnEndWithoutCloseNotify) {
  const resuming_server there{files, {.version = GetParam(), .abrupt = true}};
  EXPECT_EQ(handshake(there), "full");
  for (int i = 0; i < 3; ++i)
    EXPECT_EQ(handshake(there), "resumed");
}

TEST_P(TlsResumptionByVersion, ResumesFromTheServersOwnCache) {
  const auto stateful = [](SSL_CTX* context) {
    SSL_CTX_set_options(context, SSL_OP_NO_TICKET);
  };
  const resuming_server there{files,
                              {.version = GetParam(), .configure = stateful}};
  EXPECT_EQ(handshake(there), "full");
  EXPECT_EQ(handshake(there), "resumed");
}

TEST_P(TlsResumptionByVersion, KeepsTenantsApart) {
  const resuming_server there{files, {.version = GetParam()}};
  for (const auto* tenant : {"a", "b", "", ""})
    EXPECT_EQ(handshake(there, tenant), "full") << tenant;
  EXPECT_EQ(there.offers, 0);
  for (const auto* tenant : {"a", "b"})
    EXPECT_EQ(handshake(there, tenant), "resumed") << tenant;
}

TEST_P(TlsResumptionByVersion, KeepsHostsAndPortsApart) {
  resuming_server::options how{.version = GetParam(),
                               .ticket_keys = std::string(80, 'k')};
  const resuming_server first{files, how};
  const resuming_server other_port{files, how};
  how.address = "127.0.0.2";
  how.port = first.port();
  const resuming_server other_host{files, how};
  for (const auto* expected : {"full", "resumed"})
    for (const auto* there : {&first, &other_port, &other_host})
      EXPECT_EQ(handshake(*there), expected) << there->url();
}

TEST_P(TlsResumptionByVersion, KeepsClientCertificatesApart) {
  const auto asking = [&](SSL_CTX* context) {
    SSL_CTX_load_verify_file(context, authority.ca_file().c_str());
    SSL_CTX_set_verify(context, SSL_VERIFY_PEER, nullptr);
  };
  const resuming_server there{files,
                              {.version = GetParam(), .configure = asking}};
  const std::vector<std::shared_ptr<const endpoint_extras>> all{
      new_identity(), nullptr, new_identity()};
  for (const std::string expected : {"full", "resumed"}) {
    for (const auto& who : all) {
      auto request = as_tenant(there.url());
      request.extras = who;
      EXPECT_EQ(handshake(client, request),
                expected + (who ? "+certificate" : ""));
    }
  }
  auto broken = std::make_shared<endpoint_extras>();
  broken->identity =
      std::make_shared<const client_identity>(client_identity{"x", "y", "z"});
  auto request = as_tenant(there.url());
  request.extras = broken;
  EXPECT_EQ(handshake(client, request),
            "failed: cannot load the endpoint's client certificate");
}

TEST_P(TlsResumptionByVersion, IsSharedByLoopsUntilTheTrustIsReloaded) {
  const resuming_server there{files, {.version = GetParam()}};
  EXPECT_EQ(handshake(there), "full");
  http_client second{settings};
  EXPECT_EQ(handshake(second, as_tenant(there.url())), "resumed");
  const testing::certificates another;
  auto options = trusting();
  options.ca_file = another.ca_file();
  client.apply(make_settings(options));
  EXPECT_EQ(post(client, as_tenant(there.url())).error,
            attempt_error::tls_certificate);
  EXPECT_EQ(there.offers, 1);
}

TEST_P(TlsResumptionByVersion, EndsWhenTheCertificateExpires) {
  // On a busy machine it can expire before anything was resumed.
  for (long seconds = 2; seconds <= 16; seconds *= 2) {
    const auto brief = expiring_in(seconds);
    auto options = trusting();
    options.ca_file = brief.certificate;
    http_client by{options};
    const resuming_server there{brief, {.version = GetParam()}};
    std::string last;
    ASSERT_TRUE(eventually([&] {
      std::this_thread::sleep_for(50ms);
      last = handshake(by, as_tenant(there.url()));
      return last.starts_with("failed");
    }));
    EXPECT_EQ(last, "failed: certificate has expired");
    if (by.meters().tls_resumed.value() >= 3)
      return;
  }
  FAIL() << "nothing was resumed";
}

TEST_P(TlsResumptionByVersion, RecoversFromRejectedTickets) {
  resuming_server there{files, {.version = GetParam()}};
  EXPECT_EQ(handshake(there), "full");
  there.use_ticket_keys(std::string(80, 'n'));
  EXPECT_EQ(handshake(there), "full");
  for (int i = 0; i < 4; ++i)
    EXPECT_EQ(handshake(there), "resumed");
}

TEST_P(TlsResumptionByVersion, DeliversToAServerThatFailsOnTickets) {
  for (const auto how : {on_session::alert, on_session::hang}) {
    const resuming_server there{files,
                                {.version = GetParam(), .when_offered = how}};
    auto request = as_tenant(there.url());
    request.connect_timeout = 4s;
    for (int i = 0; i < 4; ++i)
      EXPECT_EQ(handshake(client, request), "full");
    EXPECT_EQ(there.offers, 1) << "it is not asked again at once";
    EXPECT_EQ(there.requests, 4);
  }
}

TEST_P(TlsResumptionByVersion, ResumesConcurrentConnectionsFromOneHandshake) {
  const resuming_server there{files, {.version = GetParam()}};
  EXPECT_EQ(handshake(there), "full");
  std::vector<std::pair<http_request, http_client::callback>> burst;
  burst.reserve(100);
  std::atomic<int> ended{0};
  std::atomic<int> resumed{0};
  for (int i = 0; i < 100; ++i)
    burst.emplace_back(as_tenant(there.url()), [&](const auto& result) {
      resumed += result.body_excerpt == "resumed" ? 1 : 0;
      ++ended;
    });
  client.send(std::move(burst));
  EXPECT_TRUE(eventually([&] { return ended == 100; }));
  client.stop();
  EXPECT_EQ(resumed, 100);
}

// With early data enabled, OpenSSL accepts each ticket only once.
TEST_F(TlsResumption, UsesSingleUseTicketsOnceAndSendsNoEarlyData) {
  const auto early = [](SSL_CTX* context) {
    SSL_CTX_set_max_early_data(context, 16'384);
  };
  const resuming_server there{files, {.configure = early}};
  EXPECT_EQ(handshake(there), "full");
  for (int i = 0; i < 6; ++i)
    EXPECT_EQ(handshake(there), "resumed");
  EXPECT_EQ(there.early_data, 0);
}

TEST(TlsResumptionRaces, AreRateLimited) {
  const client::tls_context context{""};
  const std::chrono::steady_clock::time_point start{1h};
  int allowed = 0;
  for (auto after = 0ms; after < 1s; ++after)
    allowed += context.may_race(start + after) ? 1 : 0;
  EXPECT_EQ(allowed, 20);
}

TEST_F(TlsResumption, KeepsATicketThatFollowsTheResponse) {
  const resuming_server there{files, {.late_ticket = true}};
  EXPECT_EQ(handshake(there), "full");
  EXPECT_EQ(handshake(there), "resumed");
}

TEST_F(TlsResumption, OffersNoTicketPastItsLifetime) {
  const auto brief = [](SSL_CTX* context) { SSL_CTX_set_timeout(context, 1); };
  const resuming_server there{files,
                              {.version = TLS1_2_VERSION, .configure = brief}};
  EXPECT_EQ(handshake(there), "full");
  std::this_thread::sleep_for(1100ms);
  EXPECT_EQ(handshake(there), "full");
  EXPECT_EQ(there.offers, 0);
}

TEST_F(TlsResumption, PrefersAFastGroupAmongThoseAllowed) {
  const resuming_server there{files, {}};
  for (auto [allowed, expected] : std::vector<std::pair<std::string, int>>{
           {"P-384:P-256:X25519", NID_X25519},
           {"P-521:P-256", NID_X9_62_prime256v1},
           {"P-384:P-521", NID_secp384r1},
           {"P-256:X25519", NID_X9_62_prime256v1}}) {
    const std::unique_ptr<SSL_CTX, decltype(&SSL_CTX_free)> context{
        SSL_CTX_new(TLS_client_method()), SSL_CTX_free};
    SSL_CTX_ctrl(context.get(), SSL_CTRL_SET_GROUPS_LIST, 0, allowed.data());
    client::prefer_fast_group(context.get());
    const std::unique_ptr<SSL, decltype(&SSL_free)> tls{SSL_new(context.get()),
                                                        SSL_free};
    auto* socket =
        BIO_new_connect(("127.0.0.1:" + std::to_string(there.port())).c_str());
    SSL_set_bio(tls.get(), socket, socket);
    ASSERT_EQ(SSL_connect(tls.get()), 1);
    EXPECT_EQ(SSL_get_negotiated_group(tls.get()), expected) << allowed;
  }
}

constexpr client::tls_session::time_point cache_now{1000h};

client::tls_session ticket_named(std::string name, bool single_use = true) {
  return {std::move(name), cache_now + 1h, cache_now + 1h, single_use};
}

std::string next_ticket(client::tls_session_cache& cache,
                        const std::string& key) {
  return cache.take(key, cache_now).value_or(client::tls_session{}).bytes;
}

TEST(TlsSessionCache, ReusesOnlyTheLastTicketAndOnlyUntilAnotherArrives) {
  client::tls_session_cache cache;
  cache.put("k", ticket_named("1"), cache_now);
  cache.put("k", ticket_named("2"), cache_now);
  for (const auto* expected : {"2", "1", "1"})
    EXPECT_EQ(next_ticket(cache, "k"), expected);
  cache.put("k", ticket_named("3"), cache_now);
  for (const auto* expected : {"3", "3"})
    EXPECT_EQ(next_ticket(cache, "k"), expected);
  EXPECT_FALSE(cache.take("k", cache_now + 1h));
}

TEST(TlsSessionCache, DropsOnlyOlderTicketsWithARejectedOne) {
  client::tls_session_cache cache;
  for (const auto* name : {"1", "2", "3"})
    cache.put("k", ticket_named(name), cache_now);
  const auto offered = cache.take("k", cache_now).value_or(ticket_named(""));
  cache.put("k", ticket_named("4"), cache_now);
  cache.reject("k", offered.serial);
  for (const auto* expected : {"4", "4"})
    EXPECT_EQ(next_ticket(cache, "k"), expected);
}

TEST(TlsSessionCache, AcceptsSessionsAgainAfterASuspension) {
  client::tls_session_cache cache;
  cache.suspend("k", cache_now + 5min);
  cache.put("k", ticket_named("1"), cache_now + 4min);
  EXPECT_EQ(next_ticket(cache, "k"), "");
  cache.put("k", ticket_named("2"), cache_now + 5min);
  EXPECT_EQ(next_ticket(cache, "k"), "2");
}

TEST(TlsSessionCache, DropsTheLeastRecentlyUsedKeyAndTheOldestSession) {
  client::tls_session_cache cache{{.keys = 2, .sessions_per_key = 2}};
  cache.put("a", ticket_named("a"), cache_now);
  cache.put("b", ticket_named("b"), cache_now);
  EXPECT_EQ(next_ticket(cache, "a"), "a");
  for (const auto* name : {"1", "2", "3"})
    cache.put("c", ticket_named(name), cache_now);
  EXPECT_EQ(next_ticket(cache, "a"), "a");
  EXPECT_EQ(next_ticket(cache, "b"), "");
  for (const auto* expected : {"3", "2", "2"})
    EXPECT_EQ(next_ticket(cache, "c"), expected);
}

TEST(TlsSessionCache, StaysWithinItsBytesAndNeverMixesKeys) {
  std::mt19937 random{25}; // NOLINT(cert-*,bugprone-random-generator-seed)
  client::tls_session_cache cache{{.bytes = 20'000, .bytes_per_key = 3'000}};
  int found = 0;
  for (int step = 0; step < 20'000; ++step) {
    const auto letter = static_cast<char>('a' + (random() % 26));
    const std::string key(1, letter);
    if (random() % 2 == 0) {
      cache.put(key,
                ticket_named(std::string(1 + (random() % 4'000), letter),
                             random() % 4 != 0),
                cache_now);
    } else if (const auto taken = next_ticket(cache, key); !taken.empty()) {
      ++found;
      ASSERT_EQ(taken.front(), letter);
      ASSERT_LE(taken.size(), 3'000U);
    }
    ASSERT_LE(cache.bytes(), 20'000U) << step;
  }
  EXPECT_GT(found, 1'000);
}

} // namespace
} // namespace postrider::net
