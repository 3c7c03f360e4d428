#include "net/client/settings.hpp"
#include "net/client/tls/handshake_budget.hpp"
#include "net/client/tls/server_hello.hpp"
#include "tests/net/http_client_fixture.hpp"
#include "tests/net/resuming_server.hpp"

namespace postrider::net {
namespace {

/// A client whose workers are busy for the tenant `busy`.
class TlsWorkers : public ::testing::Test {
protected:
  TlsWorkers() {
    workers_->submit("busy", workers_->next_rank(),
                     [until = hold_->get_future().share()] { until.wait(); });
  }

  http_client_settings settings() {
    auto options = loopback_allowed();
    options.ca_file = authority_.ca_file();
    return std::make_shared<const client::settings>(options, workers_);
  }
  static http_request request_of(const std::string& tenant,
                                 const testing::resuming_server& there) {
    auto request = request_to(there.url());
    request.tenant = tenant;
    return request;
  }
  std::future<attempt_result> start(const http_request& request) {
    return std::async(std::launch::async,
                      [this, request] { return post(client_, request); });
  }

  testing::certificates authority_;
  testing::certificate_files files_ =
      authority_.issue({.names = {"IP:127.0.0.1"}});
  testing::resuming_server there_{files_, {}};
  std::shared_ptr<tenant_workers> workers_ =
      std::make_shared<tenant_workers>(1);
  http_client client_{settings()};
  std::optional<std::promise<void>> hold_{std::in_place};
};

TEST_F(TlsWorkers, AHandshakeWaitsOnlyForItsOwnTenant) {
  auto waiting = start(request_of("busy", there_));
  EXPECT_EQ(post(client_, request_of("quiet", there_)).status, 200);
  EXPECT_EQ(there_.requests, 1);
  hold_.reset();
  EXPECT_EQ(waiting.get().status, 200);
}

TEST_F(TlsWorkers, TooLongAWaitIsNotTheReceiversFailure) {
  auto request = request_of("busy", there_);
  request.timeout = 1s;
  EXPECT_EQ(post(client_, request).error, attempt_error::cancelled);
}

TEST_F(TlsWorkers, StoppingDropsAQueuedHandshake) {
  auto waiting = start(request_of("busy", there_));
  EXPECT_EQ(post(client_, request_of("quiet", there_)).status, 200);
  client_.stop();
  EXPECT_EQ(waiting.get().error, attempt_error::cancelled);
}

TEST_F(TlsWorkers, AFloodOfTicketsEndsTheConnection) {
  const auto status_after = [this](std::size_t tickets) {
    const testing::resuming_server there{
        files_, {.configure = [tickets](SSL_CTX* context) {
          SSL_CTX_set_num_tickets(context, tickets);
        }}};
    return post(client_, request_of("quiet", there)).status;
  };
  EXPECT_EQ(status_after(32), 200);
  EXPECT_EQ(status_after(1000), std::nullopt);
}

TEST_F(TlsWorkers, ATicketForEachResponseKeepsTheConnection) {
  const testing::resuming_server there{files_, {.kept_alive = 300}};
  auto request = request_of("quiet", there);
  request.body = std::make_shared<const std::string>();
  for (int i = 0; i < 300; ++i)
    ASSERT_EQ(post(client_, request).status, 204) << i;
  EXPECT_EQ(post(client_, request).status, 200);
}

/// Without workers, a handshake succeeds only if the loop runs all its steps.
class TlsOnTheLoop : public TlsWorkers {
protected:
  static constexpr auto needs_workers = "cannot start a thread";

  void keep_ticket_and_stop_workers(const testing::resuming_server& there) {
    hold_.reset();
    EXPECT_EQ(handshake(there), "full");
    workers_->stop();
  }
  /// What the server says about it, or the error.
  std::string handshake(const testing::resuming_server& there) {
    const auto result = post(client_, request_of("quiet", there));
    return result.status ? result.body_excerpt : result.detail;
  }
};

TEST_F(TlsOnTheLoop, AResumedHandshakeNeedsNoWorker) {
  keep_ticket_and_stop_workers(there_);
  // A slow first step can use up the budget.
  EXPECT_TRUE(eventually([&] { return handshake(there_) == "resumed"; }));
}

/// The field `tcpi_data_segs_in`, which the C library's `tcp_info` lacks.
unsigned data_packets_received(int socket) {
  std::array<std::uint32_t, 39> info{};
  socklen_t size = sizeof info;
  getsockopt(socket, IPPROTO_TCP, TCP_INFO, info.data(), &size);
  return info.back();
}

TEST_F(TlsOnTheLoop, TheRequestSharesAPacketWithTheEndOfTheHandshake) {
  std::atomic<unsigned> packets{0};
  const testing::resuming_server there{
      files_, {.converse = [&packets](SSL* tls) {
        std::array<char, 4096> request{};
        SSL_read(tls, request.data(), request.size());
        packets = data_packets_received(SSL_get_fd(tls));
        const std::string response =
            std::string{"HTTP/1.1 200 OK\r\nconnection: close\r\n\r\n"}
            + (SSL_session_reused(tls) == 1 ? "resumed" : "full");
        SSL_write(tls, response.data(), static_cast<int>(response.size()));
        SSL_shutdown(tls);
      }}};
  keep_ticket_and_stop_workers(there);
  EXPECT_GE(packets, 3U);
  EXPECT_TRUE(eventually(
      [&] { return handshake(there) == "resumed" && packets == 2; }));
}

TEST_F(TlsOnTheLoop, ADeclinedTicketIsLeftToTheWorkers) {
  keep_ticket_and_stop_workers(there_);
  there_.use_ticket_keys(std::string(80, 'k'));
  EXPECT_EQ(handshake(there_), needs_workers);
  EXPECT_EQ(there_.offers, 1);
}

TEST_F(TlsOnTheLoop, AnotherGroupIsLeftToTheWorkers) {
  SSL_CTX* context = nullptr;
  const testing::resuming_server there{
      files_, {.configure = [&context](SSL_CTX* its) { context = its; }}};
  keep_ticket_and_stop_workers(there);
  SSL_CTX_set1_groups_list(context, "P-384");
  EXPECT_EQ(handshake(there), needs_workers);
  EXPECT_EQ(there.offers, 1); // no second ClientHello
}

TEST_F(TlsOnTheLoop, MoreThanOneReadIsLeftToTheWorkers) {
  const testing::resuming_server there{
      files_, {.configure = [](SSL_CTX* context) {
        SSL_CTX_set_record_padding_callback(
            context, [](SSL*, int type, std::size_t, void*) -> std::size_t {
              return type == SSL3_RT_HANDSHAKE ? SSL3_RT_MAX_PLAIN_LENGTH : 0;
            });
      }}};
  keep_ticket_and_stop_workers(there);
  EXPECT_EQ(handshake(there), needs_workers);
}

TEST_F(TlsOnTheLoop, ATenantsBurstIsLeftToTheWorkers) {
  keep_ticket_and_stop_workers(there_);
  constexpr int size = 200;
  std::atomic<int> ended{0};
  std::atomic<int> left_to_workers{0};
  std::vector<std::pair<http_request, http_client::callback>> burst;
  burst.reserve(size);
  for (int i = 0; i < size; ++i)
    burst.emplace_back(request_of("quiet", there_),
                       [&](const attempt_result& result) {
                         left_to_workers += result.detail == needs_workers;
                         ++ended;
                       });
  client_.send(std::move(burst));
  EXPECT_TRUE(eventually([&] { return ended == size; }));
  client_.stop();
  EXPECT_GT(left_to_workers, 0);
}

TEST(HandshakeBudget, LimitsEachTenantAndAllTogetherForAPeriod) {
  using client::handshake_budget;
  handshake_budget budget;
  const auto start = std::chrono::steady_clock::now();
  const auto end = start + handshake_budget::period;
  EXPECT_TRUE(budget.allows("a", start));
  budget.charge("a", handshake_budget::for_one_tenant - 1ns);
  EXPECT_TRUE(budget.allows("a", start));
  budget.charge("a", 1ns);
  EXPECT_FALSE(budget.allows("a", start));
  EXPECT_TRUE(budget.allows("b", start));
  budget.charge("b",
                handshake_budget::for_all - handshake_budget::for_one_tenant);
  EXPECT_FALSE(budget.allows("c", end - 1ns));
  EXPECT_TRUE(budget.allows("a", end));
}

TEST(ServerHello, AcceptsATicketOnlyIfWholeAndWithThatExtension) {
  using namespace std::string_literals;
  const auto sized = [](std::size_t length_size, const std::string& content) {
    return std::string(length_size - 1, '\0')
           + static_cast<char>(content.size()) + content;
  };
  const auto hello = [&](std::string random, const std::string& extension) {
    random.resize(32);
    const auto version = "\0\x2b"s + sized(2, "\3\4");
    const auto body = "\3\3" + random + sized(1, "id") + "\x13\1\0"s
                      + sized(2, version + extension);
    return "\x16\3\3" + sized(2, "\2" + sized(3, body));
  };
  const auto ticket = "\0\x29"s + sized(2, "\0\0"s);
  const auto good = hello("", ticket);
  EXPECT_TRUE(client::accepts_ticket(good));
  EXPECT_TRUE(client::accepts_ticket(good + "further records"));
  for (std::size_t size = 0; size < good.size(); ++size)
    EXPECT_FALSE(client::accepts_ticket(good.substr(0, size))) << size;
  EXPECT_FALSE(client::accepts_ticket(hello("", "")));
  EXPECT_FALSE(client::accepts_ticket(hello("", "\0\x33"s + sized(2, ticket))));
  EXPECT_FALSE(client::accepts_ticket(
      hello("\xcf\x21\xad\x74\xe5\x9a\x61\x11", ticket)));
}

} // namespace
} // namespace postrider::net
