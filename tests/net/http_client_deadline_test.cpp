#include "tests/net/http_client_fixture.hpp"

namespace postrider::net {
namespace {

// `post` throws long before the request timeout.
TEST(HttpClientDeadline, GracePeriodStartsAtTheStatusLine) {
  receiver stalling{always({write("HTTP/1.1 200 OK\r\n"), pause(120s)})};
  http_client client{loopback_allowed()};
  auto request = request_to(stalling.url());
  request.timeout = 60s;
  EXPECT_EQ(post(client, request).status, 200);
  EXPECT_EQ(client.gauges().idle, 0U);
}

/// The result of a request whose `begin_before` passes as it arrives.
attempt_result outlive_lease(const script& response,
                             std::chrono::milliseconds abort_after) {
  const auto lease = std::make_shared<std::atomic<std::int64_t>>(INT64_MAX);
  receiver slow{[&](const arrival& got) {
    *lease = got.at.time_since_epoch().count();
    return response;
  }};
  http_client client{loopback_allowed()};
  auto request = request_to(slow.url());
  request.begin_before = lease;
  request.abort_after = abort_after;
  return post(client, request);
}

TEST(HttpClientDeadline, AbortsARequestOnlyAfterTheLeaseMargin) {
  EXPECT_EQ(outlive_lease({pause(60s)}, 100ms).error, attempt_error::cancelled);
  const script late{pause(200ms), write("HTTP/1.1 204 OK\r\n\r\n")};
  EXPECT_EQ(outlive_lease(late, 60s).status, 204);
}

/// A request to a healthy receiver, and a way to block the event loop for
/// longer than the request's timeouts.
class HttpClientStall : public ::testing::Test {
protected:
  static void stall() { std::this_thread::sleep_for(2'100ms); }

  void send() {
    auto request = request_to(healthy.url());
    request.timeout = request.connect_timeout = 2s;
    client.send(std::move(request), [this](attempt_result got) {
      result.set_value(std::move(got));
    });
  }

  /// The stall comes right after the pool has taken the request.
  void send_then_stall() {
    client.later([this] {
      send();
      client.later(stall);
    });
  }

  void expect_success() {
    const auto got = result.get_future().get();
    EXPECT_EQ(got.status, 204) << to_string(got.error);
  }

  static http_client_options one_connection() {
    auto options = loopback_allowed();
    options.max_connections = 1;
    return options;
  }

  receiver healthy{
      always({pause(200ms), write("HTTP/1.1 204 OK\r\n\r\n"), keep})};
  std::promise<attempt_result> result;
  http_client client{one_connection()};
};

TEST_F(HttpClientStall, IsNoTimeoutBeforeTheLoopTakesTheRequest) {
  client.later([this] {
    send();
    stall();
  });
  expect_success();
}

TEST_F(HttpClientStall, IsNoTimeoutWhileConnecting) {
  send_then_stall();
  expect_success();
}

// HTTP/2 writes a request only after the turn of the loop that queued it.
TEST_F(HttpClientStall, IsNoTimeoutOnAnOpenConnection) {
  ASSERT_EQ(post(client, healthy.url()).status, 204);
  send_then_stall();
  expect_success();
}

TEST_F(HttpClientStall, IsNoTimeoutWhileWaitingForAFreeConnection) {
  ASSERT_EQ(post(client, healthy.url()).status, 204);
  healthy.behave([this](const arrival& got) -> script {
    if (got.target == "/earlier")
      send_then_stall();
    return {pause(200ms), write("HTTP/1.1 204 OK\r\n\r\n"), keep};
  });
  EXPECT_EQ(post(client, healthy.url("/earlier")).status, 204);
  expect_success();
}

// The first job lets the pool's timer expire, and the second runs between the
// loop's poll and that timer. So the timer fires with the response unread.
TEST_F(HttpClientStall, IsNoTimeoutIfTheResponseArrivedInTime) {
  healthy.behave([this](const arrival&) {
    const auto stalling = std::make_shared<std::promise<void>>();
    const auto stalled = stalling->get_future();
    client.later([this, stalling] {
      std::this_thread::sleep_for(100ms);
      client.later([stalling] {
        stalling->set_value();
        stall();
      });
    });
    stalled.wait();
    return answer(204);
  });
  send();
  expect_success();
}

} // namespace
} // namespace postrider::net
