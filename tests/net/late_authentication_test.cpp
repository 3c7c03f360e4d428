// Servers that ask for a client certificate after the first handshake.
#include "core/endpoint_extras.hpp"
#include "net/client/settings.hpp"
#include "tests/net/http_client_fixture.hpp"
#include "tests/net/resuming_server.hpp"
#include "tests/support/pem_text.hpp"

#include <sys/ioctl.h>

namespace postrider::net {
namespace {

/// The server's side of a connection.
struct late_peer {
  SSL* tls;

  bool read_head() const {
    std::string head;
    for (char next = 0; !head.ends_with("\r\n\r\n"); head += next)
      if (SSL_read(tls, &next, 1) != 1)
        return false;
    return true;
  }
  std::string read_body(std::size_t size) const {
    std::string body(size, '\0');
    for (std::size_t at = 0, got = 0; at < size; at += got)
      if (SSL_read_ex(tls, &body[at], size - at, &got) != 1)
        return {};
    return body;
  }
  bool ask() const {
    SSL_set_verify(tls, SSL_VERIFY_PEER, nullptr);
    return SSL_verify_client_post_handshake(tls) == 1
           && SSL_do_handshake(tls) == 1;
  }
  /// As Apache waits for the certificate: an empty read that may block once.
  bool await_answer() const {
    SSL_clear_mode(tls, SSL_MODE_AUTO_RETRY);
    char next = 0;
    const bool open =
        SSL_get_error(tls, SSL_peek(tls, &next, 1)) == SSL_ERROR_WANT_READ;
    SSL_set_mode(tls, SSL_MODE_AUTO_RETRY);
    return open;
  }
  /// 200 if the client has shown a valid certificate.
  void respond() const {
    const std::string response =
        std::string{"HTTP/1.1 "}
        + (SSL_get0_peer_certificate(tls) != nullptr ? "200" : "403")
        + " X\r\ncontent-length: 0\r\n\r\n";
    SSL_write(tls, response.data(), static_cast<int>(response.size()));
  }
  void read_until_closed() const {
    for (char next = 0; SSL_read(tls, &next, 1) == 1;) {
    }
  }
};

class LateAuthentication : public ::testing::Test {
protected:
  using server_options = testing::resuming_server::options;

  LateAuthentication() {
    const auto ours = authority.issue({.common_name = "shop"});
    extras->identity =
        std::make_shared<const client_identity>(std::get<client_identity>(
            read_client_identity(testing::pem_text(ours.certificate),
                                 testing::pem_text(ours.key), "a", {})));
  }

  server_options that(const std::function<void(late_peer)>& does,
                      int version = TLS1_3_VERSION) const {
    return {.version = version,
            .configure =
                [file = authority.ca_file()](SSL_CTX* context) {
                  SSL_CTX_load_verify_file(context, file.c_str());
                },
            .converse = [does](SSL* tls) { does({tls}); }};
  }
  static void ask_for_each_request(late_peer peer) {
    while (peer.read_head() && (!peer.ask() || peer.await_answer()))
      peer.respond();
  }
  http_request request_for(const testing::resuming_server& there,
                           std::string body = "") const {
    auto request = request_to(there.url(), std::move(body));
    request.tenant = "a";
    request.extras = extras;
    request.http2 = true;
    request.connect_timeout = 15s;
    return request;
  }
  http_client_settings settings() const {
    auto options = loopback_allowed();
    options.ca_file = authority.ca_file();
    return std::make_shared<const client::settings>(options, workers);
  }
  /// Until the promise is destroyed, the tenant `a` gets no worker.
  std::promise<void> occupy_workers() const {
    std::promise<void> hold;
    workers->submit("a", workers->next_rank(),
                    [until = hold.get_future().share()] { until.wait(); });
    return hold;
  }

  testing::certificates authority;
  const testing::certificate_files files =
      authority.issue({.names = {"IP:127.0.0.1"}});
  const std::shared_ptr<endpoint_extras> extras =
      std::make_shared<endpoint_extras>();
  const std::shared_ptr<tenant_workers> workers =
      std::make_shared<tenant_workers>(1);
  http_client client{settings()};
};

TEST_F(LateAuthentication, AnswersEachRequestOnOneConnection) {
  const testing::resuming_server there{files, that(ask_for_each_request)};
  for (int i = 0; i < 100; ++i) {
    const auto result = post(client, request_for(there));
    EXPECT_EQ(result.status, 200) << result.detail;
    EXPECT_EQ(result.connection_reused, i > 0) << i;
  }
  client.stop();
}

TEST_F(LateAuthentication, IsOfferedOnlyWithACertificate) {
  std::promise<bool> could_ask;
  const testing::resuming_server there{
      files, that([&](late_peer peer) { could_ask.set_value(peer.ask()); })};
  auto request = request_for(there);
  request.extras = nullptr;
  post(client, request);
  EXPECT_FALSE(could_ask.get_future().get());
}

TEST_F(LateAuthentication, AnswersInTheMiddleOfABlockedBody) {
  std::string body;
  for (int i = 0; body.size() < 12'000'000; ++i)
    body += std::to_string(i) + std::string(1000, 'x');
  const auto slow_reader = [&](late_peer peer) {
    // Once no more arrives, the client's socket is full.
    for (int before = -1, now = 0; now == 0 || now != before;) {
      before = now;
      std::this_thread::sleep_for(100ms);
      ioctl(SSL_get_fd(peer.tls), FIONREAD, &now);
    }
    const auto jobs = workers->next_rank();
    // Reading would let the client finish its record first.
    if (peer.ask() && eventually([&, seen = jobs]() mutable {
          return workers->next_rank() != ++seen;
        })
        && peer.read_head() && peer.read_body(body.size()) == body)
      peer.respond();
  };
  const testing::resuming_server there{files, that(slow_reader)};
  const auto result = post(client, request_for(there, body));
  EXPECT_EQ(result.status, 200) << result.detail;
}

TEST_F(LateAuthentication, WaitsForAWorkerWithoutBlockingTheLoop) {
  std::promise<void> asked;
  std::promise<void> hold;
  const auto occupying = [&](late_peer peer) {
    peer.read_head();
    hold = occupy_workers();
    peer.ask();
    asked.set_value();
    if (peer.await_answer())
      peer.respond();
  };
  const testing::resuming_server there{files, that(occupying)};
  const testing::resuming_server other{files, that(ask_for_each_request)};
  auto waiting = std::async(std::launch::async,
                            [&] { return post(client, request_for(there)); });
  asked.get_future().wait();
  auto of_another = request_for(other);
  of_another.tenant = "b";
  EXPECT_EQ(post(client, of_another).status, 200);
  EXPECT_EQ(waiting.wait_for(0s), std::future_status::timeout);
  hold = {};
  EXPECT_EQ(waiting.get().status, 200);
  client.stop();
}

TEST_F(LateAuthentication, SendsNoAnswerAfterTheTimeout) {
  std::promise<void> hold;
  std::promise<bool> authenticated;
  const auto occupying = [&](late_peer peer) {
    peer.read_head();
    hold = occupy_workers();
    peer.ask();
    peer.read_until_closed();
    hold = {};
    authenticated.set_value(SSL_get0_peer_certificate(peer.tls) != nullptr);
  };
  const testing::resuming_server there{files, that(occupying)};
  auto request = request_for(there);
  request.timeout = 2s;
  EXPECT_EQ(post(client, request).error, attempt_error::timeout_response);
  EXPECT_FALSE(authenticated.get_future().get());
}

TEST_F(LateAuthentication, EndsAConnectionThatKeepsAsking) {
  std::atomic<int> answers{0};
  const auto insatiable = [&](late_peer peer) {
    while (answers < 1000 && peer.ask() && peer.await_answer())
      ++answers;
  };
  const auto after_head = [&](late_peer peer) {
    if (peer.read_head())
      insatiable(peer);
  };
  const testing::resuming_server there{files, that(after_head)};
  EXPECT_FALSE(post(client, request_for(there)).status);
  EXPECT_GT(answers, 1);
  EXPECT_LT(answers, 100);
}

TEST_F(LateAuthentication, SaysThatTheCertificateWasRejected) {
  auto options = that(ask_for_each_request);
  options.configure = nullptr; // it trusts no CA
  const testing::resuming_server there{files, options};
  const auto result = post(client, request_for(there));
  EXPECT_EQ(result.error, attempt_error::tls_failure);
  EXPECT_TRUE(result.detail.ends_with("rejected the client certificate"))
      << result.detail;
}

TEST_F(LateAuthentication, FallsBackIfAskedOverHttp2) {
  auto options = that([](late_peer peer) {
    unsigned size = 0;
    const unsigned char* protocol = nullptr;
    SSL_get0_alpn_selected(peer.tls, &protocol, &size);
    if (size != 2)
      return ask_for_each_request(peer);
    peer.read_head(); // the start of the preface
    peer.ask();
    peer.read_until_closed();
  });
  options.configure = [trust = options.configure](SSL_CTX* context) {
    trust(context);
    SSL_CTX_set_alpn_select_cb(
        context,
        [](SSL*, const unsigned char** chosen, unsigned char* size,
           const unsigned char* offered, unsigned, void*) {
          *size = offered[0];
          *chosen = offered + 1;
          return SSL_TLSEXT_ERR_OK;
        },
        nullptr);
  };
  const testing::resuming_server there{files, options};
  const auto first = post(client, request_for(there));
  EXPECT_EQ(first.error, attempt_error::tls_failure);
  EXPECT_NE(first.detail.find("HTTP/2 forbids"), std::string::npos)
      << first.detail;
  EXPECT_EQ(post(client, request_for(there)).status, 200);
  client.stop();
}

TEST_F(LateAuthentication, NamesARenegotiationHoweverTheServerReacts) {
  const std::vector<std::function<void(late_peer)>> reactions{
      [](late_peer peer) { peer.read_until_closed(); }, // with a fatal alert
      [](late_peer peer) {
        char alert[256];
        recv(SSL_get_fd(peer.tls), alert, sizeof alert, 0);
      },
      [](late_peer peer) {
        for (char next = 0; recv(SSL_get_fd(peer.tls), &next, 1, 0) == 1;) {
        }
      }};
  for (const auto& react : reactions) {
    const auto renegotiating = [&](late_peer peer) {
      peer.read_head();
      SSL_renegotiate(peer.tls);
      SSL_do_handshake(peer.tls);
      react(peer);
    };
    const testing::resuming_server there{files,
                                         that(renegotiating, TLS1_2_VERSION)};
    auto request = request_for(there);
    request.timeout = 2s;
    const auto result = post(client, request);
    EXPECT_EQ(result.error, attempt_error::tls_failure);
    EXPECT_NE(result.detail.find("renegotiation"), std::string::npos);
    EXPECT_NE(result.detail.find("enable TLS 1.3"), std::string::npos);
  }
}

} // namespace
} // namespace postrider::net
