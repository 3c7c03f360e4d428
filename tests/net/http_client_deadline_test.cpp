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

/// Blocks the event loop for longer than both timeouts, either before it picks
/// the request up or while it connects.
attempt_result post_across_stall(bool while_connecting) {
  receiver healthy{always({pause(200ms), write("HTTP/1.1 204 OK\r\n\r\n")})};
  std::promise<attempt_result> result;
  http_client client{loopback_allowed()};
  auto request = request_to(healthy.url());
  request.timeout = request.connect_timeout = 2s;
  const auto stall = [] { std::this_thread::sleep_for(2'100ms); };
  client.later([&] {
    client.send(request,
                [&](attempt_result got) { result.set_value(std::move(got)); });
    if (while_connecting)
      client.later(stall);
    else
      stall();
  });
  return result.get_future().get();
}

TEST(HttpClientDeadline, ExcludesTimeQueuedForTheEventLoop) {
  EXPECT_EQ(post_across_stall(false).status, 204);
}

TEST(HttpClientDeadline, ExcludesAnEventLoopStallWhileConnecting) {
  EXPECT_EQ(post_across_stall(true).status, 204);
}

} // namespace
} // namespace postrider::net
