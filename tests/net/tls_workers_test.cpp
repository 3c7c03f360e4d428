#include "net/client/settings.hpp"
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

} // namespace
} // namespace postrider::net
