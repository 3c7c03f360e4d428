#include "core/crypto/base64.hpp"
#include "core/http/receiver_auth.hpp"
#include "tests/net/http_client_fixture.hpp"
#include "tests/support/certificates.hpp"

#include <fstream>
#include <iterator>

namespace postrider::net {
namespace {

using testing::certificates;

std::string content_of(const std::string& file) {
  std::ifstream in{file};
  return {std::istreambuf_iterator<char>{in}, {}};
}

// -- certificates of ours ----------------------------------------------------

class HttpClientIdentity : public ::testing::Test {
protected:
  receiver::options asking() {
    const auto files = authority_.issue({.names = {"IP:127.0.0.1"}});
    receiver::options options;
    options.tls = true;
    options.certificate = files.certificate;
    options.key = files.key;
    options.client_ca = authority_.ca_file();
    return options;
  }

  std::shared_ptr<const endpoint_extras> as(const std::string& name,
                                            const std::string& tenant) {
    const auto files = authority_.issue({.common_name = name});
    auto read = read_client_identity(content_of(files.certificate),
                                     content_of(files.key), tenant,
                                     std::chrono::sys_seconds{});
    auto out = std::make_shared<endpoint_extras>();
    out->identity = std::make_shared<const client_identity>(
        std::get<client_identity>(std::move(read)));
    return out;
  }

  http_client_options trusting() {
    auto options = loopback_allowed();
    options.ca_file = authority_.ca_file();
    return options;
  }

  static attempt_result post_as(http_client& client, const receiver& there,
                                std::shared_ptr<const endpoint_extras> who) {
    auto request = request_to(there.url());
    request.extras = std::move(who);
    return post(client, std::move(request));
  }

  certificates authority_;
};

TEST_F(HttpClientIdentity, IsShownToAReceiverThatAsks) {
  receiver there{always(answer(200)), asking()};
  http_client client{trusting()};
  EXPECT_EQ(post_as(client, there, as("shop", "a")).status, 200);
  EXPECT_EQ(there.arrivals().at(0).client_name, "shop");
  const auto refused = post_as(client, there, nullptr);
  EXPECT_FALSE(refused.status);
  EXPECT_EQ(refused.error, attempt_error::tls_failure);
  EXPECT_EQ(there.arrivals().size(), 1U);
}

// L-12, L-13: whoever shows another certificate, or none, has a connection of
// its own, also when one of the others is idle.
TEST_F(HttpClientIdentity, SharesNoConnectionWithAnother) {
  auto options = asking();
  options.client_ca.clear();
  receiver there{always(answer(200)), options};
  http_client client{trusting()};
  const auto ours = as("shop", "a");
  auto same = std::make_shared<endpoint_extras>(*ours);
  auto foreign = std::make_shared<endpoint_extras>();
  foreign->identity =
      std::make_shared<const client_identity>(std::get<client_identity>(
          read_client_identity(ours->identity->certificate, ours->identity->key,
                               "b", std::chrono::sys_seconds{})));
  std::vector<int> used;
  for (const auto& who :
       {std::shared_ptr<const endpoint_extras>{ours},
        std::shared_ptr<const endpoint_extras>{same}, as("other", "a"),
        std::shared_ptr<const endpoint_extras>{foreign},
        std::shared_ptr<const endpoint_extras>{},
        std::shared_ptr<const endpoint_extras>{ours}}) {
    EXPECT_EQ(post_as(client, there, who).status, 200);
    used.push_back(there.arrivals().back().connection);
  }
  EXPECT_EQ(used, (std::vector{0, 0, 1, 2, 3, 0}));
}

TEST_F(HttpClientIdentity, MustFitItsKey) {
  const auto one = authority_.issue({.common_name = "a"});
  const auto two = authority_.issue({.common_name = "b"});
  const auto weak = authority_.issue({.common_name = "c", .weak_key = true});
  const auto old = authority_.issue(
      {.common_name = "d", .valid_from_days = -9, .valid_to_days = -2});
  const auto now = std::chrono::floor<std::chrono::seconds>(
      std::chrono::system_clock::now());
  const auto fault = [&](const std::string& certificate,
                         const std::string& key) {
    const auto read = read_client_identity(content_of(certificate),
                                           content_of(key), "a", now);
    const auto* what = std::get_if<std::string>(&read);
    return what ? *what : "";
  };
  EXPECT_EQ(fault(one.certificate, one.key), "");
  EXPECT_NE(fault(one.certificate, two.key).find("does not match"),
            std::string::npos);
  EXPECT_NE(fault(one.key, one.key).find("certificate must"),
            std::string::npos);
  EXPECT_NE(fault(one.certificate, one.certificate).find("private key"),
            std::string::npos);
  EXPECT_NE(fault(weak.certificate, weak.key).find("weak"), std::string::npos);
  EXPECT_NE(fault(old.certificate, old.key).find("expired"), std::string::npos);
}

TEST_F(HttpClientIdentity, IsNotDecodedIfThatCouldTakeMinutes) {
  // PKCS #8 for DSA, with p = x = 2^16383 - 1, q = 3 and g = 2.
  const auto der = [](char tag, const std::string& content) {
    return std::string{tag, '\x82', static_cast<char>(content.size() >> 8),
                       static_cast<char>(content.size())}
           + content;
  };
  const auto large = der(2, '\x7f' + std::string(2047, '\xff'));
  const auto algorithm = "\x06\x07\x2a\x86\x48\xce\x38\x04\x01"
                         + der(0x30, large + "\x02\x01\x03\x02\x01\x02");
  const auto text = encode_base64(
      der(0x30, std::string{2, 1, 0} + der(0x30, algorithm) + der(4, large)));
  std::string key = "-----BEGIN PRIVATE KEY-----\n";
  for (std::size_t at = 0; at < text.size(); at += 64)
    key += text.substr(at, 64) + '\n';
  const auto read = read_client_identity(
      content_of(authority_.issue({.common_name = "a"}).certificate),
      key + "-----END PRIVATE KEY-----\n", "a", {});
  EXPECT_TRUE(std::get<std::string>(read).starts_with("the key is too large"));
}

// -- tokens ------------------------------------------------------------------

script token(const std::string& text, int lasts = 3600) {
  return answer(200, R"({"access_token":")" + text
                         + R"(","token_type":"Bearer","expires_in":)"
                         + std::to_string(lasts) + "}");
}

class HttpClientToken : public ::testing::Test {
protected:
  std::shared_ptr<const endpoint_extras> with(auth_members all = {}) {
    all.merge(auth_members{{"type", "oauth2"},
                           {"token_url", server.url("/token")},
                           {"client_id", "us"},
                           {"client_secret", "top/secret"}});
    auto out = std::make_shared<endpoint_extras>();
    use_auth(all, "a", *out);
    return out;
  }
  attempt_result send(std::shared_ptr<const endpoint_extras> extras) {
    auto request = request_to(shop.url());
    request.extras = std::move(extras);
    return post(client, std::move(request));
  }

  receiver server{always(token("t-1"))};
  receiver shop{always(answer(200))};
  http_client client{loopback_allowed()};
};

TEST_F(HttpClientToken, IsAskedForOnceForAllWhoNeedIt) {
  const auto extras = with({{"scope", "hooks write"}});
  std::vector<std::future<attempt_result>> all;
  for (int i = 0; i < 20; ++i) {
    auto promise = std::make_shared<std::promise<attempt_result>>();
    all.push_back(promise->get_future());
    auto request = request_to(shop.url());
    request.extras = extras;
    client.send(std::move(request), [promise](attempt_result got) {
      promise->set_value(std::move(got));
    });
  }
  for (auto& one : all)
    EXPECT_EQ(one.get().status, 200);
  EXPECT_EQ(send(extras).status, 200);
  for (const auto& one : shop.arrivals())
    EXPECT_EQ(one.find("authorization"), "Bearer t-1");
  ASSERT_EQ(server.arrivals().size(), 1U);
  const auto asked = server.arrivals().at(0);
  EXPECT_EQ(asked.body, "grant_type=client_credentials&scope=hooks%20write");
  EXPECT_EQ(asked.find("authorization"), "Basic dXM6dG9wJTJmc2VjcmV0");
}

TEST_F(HttpClientToken, IsAskedForAnewWhenItExpires) {
  server.behave(in_turn({token("t-1", 1), token("t-2")}));
  EXPECT_EQ(send(with()).status, 200);
  EXPECT_TRUE(eventually([&] {
    EXPECT_EQ(send(with()).status, 200);
    return shop.arrivals().back().find("authorization") == "Bearer t-2";
  }));
  EXPECT_EQ(server.arrivals().size(), 2U);
}

TEST_F(HttpClientToken, ThatWasRevokedIsReplacedOnce) {
  server.behave(in_turn({token("t-1"), token("t-2")}));
  EXPECT_EQ(send(with()).status, 200);
  shop.behave([](const arrival& got) {
    return answer(got.find("authorization") == "Bearer t-2" ? 200 : 401);
  });
  EXPECT_EQ(send(with()).status, 200);
  EXPECT_EQ(shop.arrivals().size(), 3U);
  // A fresh one that is refused too is the receiver's answer.
  shop.behave(always(answer(401)));
  EXPECT_EQ(send(with()).status, 401);
  EXPECT_LE(shop.arrivals().size(), 5U);
}

TEST_F(HttpClientToken, ThatIsNotGivenLeavesTheReceiverAlone) {
  const auto fails = [&](const script& how, const char* why,
                         const char* scope) {
    server.behave(always(how));
    const auto result = send(with({{"scope", scope}}));
    EXPECT_EQ(result.error, attempt_error::token_failure);
    EXPECT_FALSE(result.status);
    EXPECT_NE(result.detail.find(why), std::string::npos) << result.detail;
    EXPECT_EQ(result.body_excerpt, "");
  };
  fails(answer(401, "top/secret is wrong"), "returned 401", "a");
  fails(answer(200, "[]"), "no access_token", "b");
  fails(answer(200, R"({"access_token":"a\r\nX: 1"})"), "header", "c");
  fails(answer(200, R"({"access_token":"a","token_type":"mac"})"), "Bearer",
        "d");
  fails({reset_now}, "no response", "e");
  EXPECT_TRUE(shop.arrivals().empty());
  // It is not asked for each delivery either.
  const auto asked = server.arrivals().size();
  for (int i = 0; i < 5; ++i)
    EXPECT_EQ(send(with({{"scope", "a"}})).error, attempt_error::token_failure);
  EXPECT_EQ(server.arrivals().size(), asked);
}

// One dialler, one guard.
TEST_F(HttpClientToken, IsNotFetchedWhereTheGuardForbids) {
  receiver::options elsewhere;
  elsewhere.address = "127.0.0.2";
  receiver inner{always(token("t-1")), elsewhere};
  auto options = loopback_allowed();
  options.guard.deny = {parse_network("127.0.0.2/32").value()};
  http_client guarded{options};
  auto request = request_to(shop.url());
  request.extras = with({{"token_url", inner.url("/token")}});
  const auto result = post(guarded, std::move(request));
  EXPECT_EQ(result.error, attempt_error::token_failure);
  EXPECT_NE(result.detail.find("address_blocked"), std::string::npos);
  EXPECT_EQ(inner.connections(), 0);
  EXPECT_TRUE(shop.arrivals().empty());
}

TEST_F(HttpClientToken, ThatIsAwaitedDoesNotHoldUpAStop) {
  server.behave(always({pause(30s)}));
  auto promise = std::make_shared<std::promise<attempt_result>>();
  auto request = request_to(shop.url());
  request.extras = with();
  client.send(std::move(request), [promise](attempt_result got) {
    promise->set_value(std::move(got));
  });
  ASSERT_TRUE(server.wait_for(1));
  client.stop();
  EXPECT_EQ(promise->get_future().get().error, attempt_error::cancelled);
}

} // namespace
} // namespace postrider::net
