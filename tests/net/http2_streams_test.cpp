// Multiplexing, header fields, stream limits and flow control.
#include "tests/net/http2_fixture.hpp"

#include <algorithm>

namespace postrider::net {
namespace {

constexpr std::uint16_t stream_limit = NGHTTP2_SETTINGS_MAX_CONCURRENT_STREAMS;
constexpr std::uint16_t stream_window = NGHTTP2_SETTINGS_INITIAL_WINDOW_SIZE;

TEST_F(Http2, SendsLowerCaseFieldsAndIndexesOnlyPublicOnes) {
  std::promise<testing::http2_request> seen;
  const http2_server server{at_first([&](http2_peer& peer) {
    const auto request = peer.next_request().value();
    EXPECT_EQ(peer.client_settings.at(NGHTTP2_SETTINGS_ENABLE_PUSH), 0U);
    seen.set_value(request);
    peer.respond(request.id, 200);
  })};
  auto request = to(server, "body");
  request.headers = {{"Content-Type", "a/b"},
                     {"Keep-Alive", "timeout=5"},
                     {"TE", "gzip"},
                     {"Proxy-Connection", "close"},
                     {"X-Api-Key", " k:1\t"},
                     {"X-Empty", ""},
                     {"webhook-signature", "v1,x"}};
  const auto authority = request.target.authority();
  EXPECT_EQ(post(client, request).status, 200);
  const auto got = seen.get_future().get();
  EXPECT_EQ(got.body, "body");
  EXPECT_EQ(got.headers, (std::vector<header>{{":method", "POST"},
                                              {":scheme", "https"},
                                              {":authority", authority},
                                              {":path", "/in?a=b"},
                                              {"content-type", "a/b"},
                                              {"x-api-key", "k:1"},
                                              {"x-empty", ""},
                                              {"webhook-signature", "v1,x"},
                                              {"content-length", "4"}}));
  EXPECT_EQ(got.never_indexed,
            (std::set<std::string>{":path", "x-api-key", "x-empty",
                                   "webhook-signature", "content-length"}));
}

TEST_F(Http2, IsOfferedOnlyOnRequestAndForHeadsOfUsualSize) {
  const http2_server server{at_first(answer_all)};
  auto plain = to(server);
  plain.http2 = false;
  auto large = to(server);
  large.headers.add("x-large", std::string(9000, 'x'));
  for (int round = 0; round < 2; ++round) {
    EXPECT_EQ(post(client, plain).status, 201);
    EXPECT_EQ(post(client, to(server)).status, 200);
    EXPECT_EQ(post(client, large).status, 201);
  }
  EXPECT_EQ(server.accepted(), 2);
  EXPECT_EQ(client.meters().http1_requests.value(), 4U);
  EXPECT_EQ(client.meters().http2_requests.value(), 2U);
}

TEST_F(Http2, ABurstSharesOneConnectionAndIsAnsweredInAnyOrder) {
  const http2_server server{at_first([](http2_peer& peer) {
    auto all = collect(peer, 40);
    std::ranges::reverse(all);
    for (const auto& each : all) {
      peer.fields(each.id, {{":status", "200"}}, true, true, false);
      peer.data(each.id, each.body, true);
    }
    answer_all(peer);
  })};
  auto results = send_numbered(server, 40);
  for (std::size_t i = 0; i < results.size(); ++i)
    EXPECT_EQ(results[i].get().body_excerpt, std::to_string(i));
  EXPECT_EQ(server.connections(), 1);
  EXPECT_EQ(client.gauges().idle, 1U);
  EXPECT_EQ(client.gauges().active, 0U);
}

TEST_F(Http2, OpensMoreConnectionsAtTheStreamLimit) {
  for (const std::uint32_t limit : {1U, 3U}) {
    std::atomic<int> open{0};
    const http2_server server{[&](http2_peer& peer, int) {
      peer.settings({{stream_limit, limit}});
      const auto all = collect(peer, limit);
      open += static_cast<int>(all.size());
      EXPECT_TRUE(eventually([&] { return open >= 12; }));
      EXPECT_FALSE(peer.has_unclaimed_request());
      for (const auto& each : all)
        peer.respond(each.id, 200);
      answer_all(peer);
    }};
    expect_delivered(send_numbered(server, 12));
    EXPECT_EQ(server.connections(), 12 / limit);
  }
}

TEST_F(Http2, FollowsAStreamLimitThatChanges) {
  std::promise<void> second_request;
  const http2_server server{at_first([&](http2_peer& peer) {
    const auto first = peer.next_request().value();
    peer.settings({{stream_limit, 1}});
    peer.respond(first.id, 200);
    const auto held = peer.next_request().value();
    second_request.get_future().wait();
    EXPECT_FALSE(peer.has_unclaimed_request());
    peer.settings({{stream_limit, 5}});
    peer.respond(held.id, 200);
    for (const auto& each : collect(peer, 5))
      peer.respond(each.id, 200);
  })};
  warm_up(server);
  auto results = send_numbered(server, 2);
  EXPECT_EQ(results[1].get().status, 200);
  EXPECT_EQ(server.connections(), 2);
  second_request.set_value();
  EXPECT_EQ(results[0].get().status, 200);
  expect_delivered(send_numbered(server, 5));
}

TEST_F(Http2, LeavesAConnectionThatAllowsNoStream) {
  const http2_server server{at_first([](http2_peer& peer) {
    const auto first = peer.next_request().value();
    peer.settings({{stream_limit, 0}});
    peer.respond(first.id, 200);
    EXPECT_FALSE(peer.next_request());
  })};
  warm_up(server);
  expect_delivered(send_numbered(server, 5));
  EXPECT_EQ(server.connections(), 2);
}

TEST_F(Http2, StaysWithinTinyWindows) {
  std::string body;
  for (int i = 0; i < 1000; ++i)
    body += std::to_string(i);
  const http2_server server{at_first([&](http2_peer& peer) {
    peer.settings({{stream_window, 7}});
    answer_some(peer, 1);
    const auto request = peer.next_request().value();
    EXPECT_EQ(request.body, body);
    EXPECT_EQ(peer.largest_data_frame, 7U);
    peer.respond(request.id, 200);
  })};
  warm_up(server);
  EXPECT_EQ(post(client, to(server, body)).status, 200);
}

TEST_F(Http2, AStreamWithoutAWindowDelaysNoOther) {
  std::promise<void> begun;
  const http2_server server{at_first([&](http2_peer& peer) {
    peer.replenish = false;
    peer.window_update(0, 1 << 20);
    EXPECT_TRUE(peer.read_until([&] { return peer.requests.contains(1); }));
    begun.set_value();
    answer_some(peer, 10);
    EXPECT_EQ(peer.requests.at(1).body.size(), 65'535U);
    peer.window_update(1, 1 << 20);
    answer_all(peer);
  })};
  auto large = send(to(server, std::string(200'000, 'x')));
  begun.get_future().wait();
  expect_delivered(send_numbered(server, 10));
  EXPECT_EQ(large.get().status, 200);
}

TEST_F(Http2, LeavesAConnectionWhoseWindowOneStreamHasUsedUp) {
  std::promise<void> used_up;
  const http2_server server{at_first([&](http2_peer& peer) {
    peer.replenish = false;
    EXPECT_TRUE(peer.read_until(
        [&] { return peer.requests[1].body.size() == 65'535; }));
    used_up.set_value();
    EXPECT_FALSE(peer.next_request());
    EXPECT_EQ(peer.requests.size(), 1U);
  })};
  auto large = send(to(server, std::string(200'000, 'x')));
  used_up.get_future().wait();
  expect_delivered(send_numbered(server, 3));
  EXPECT_EQ(large.wait_for(0s), std::future_status::timeout);
}

TEST_F(Http2, ResumesWritingWhenTheSocketHasRoomAgain) {
  const std::string body(24 << 20, 'x');
  const http2_server server{at_first([&](http2_peer& peer) {
    peer.replenish = false;
    peer.settings({{stream_window, 1 << 30}});
    peer.window_update(0, 1 << 30);
    std::this_thread::sleep_for(300ms); // lets the buffers fill
    const auto request = peer.next_request().value();
    peer.respond(request.id, request.body == body ? 200 : 400);
  })};
  EXPECT_EQ(post(client, to(server, body)).status, 200);
}

TEST_F(Http2, FinishesTheBodyAfterAnEarlySuccessOnly) {
  const std::string body(300'000, 'x');
  for (const int status : {200, 413}) {
    std::promise<bool> whole;
    const http2_server server{at_first([&](http2_peer& peer) {
      peer.respond(peer.next_request(false).value().id, status);
      const auto& got = peer.requests.at(1).body;
      peer.read_until([&] { return got == body || peer.resets.contains(1); });
      whole.set_value(got == body);
    })};
    EXPECT_EQ(post(client, to(server, body)).status, status);
    EXPECT_EQ(whole.get_future().get(), status == 200);
  }
}

TEST_F(Http2, SkipsInvalidFieldsAndIgnoresTrailers) {
  const http2_server server{at_first([](http2_peer& peer) {
    const auto id = peer.next_request().value().id;
    peer.fields(id,
                {{":status", "429"},
                 {"x-a", "1\r\nretry-after: 1"},
                 {"retry-after:", "2"},
                 {":status", "200"},
                 {"connection", "keep-alive"},
                 {"Retry-After", "7"},
                 {"content-length", "4"}},
                true, true, false);
    peer.data(id, "slow", false);
    peer.fields(id, {{":status", "200"}, {"x-late", "1"}}, true, true, true);
    answer_all(peer);
  })};
  const auto result = post(client, to(server));
  EXPECT_EQ(result.status, 429);
  EXPECT_EQ(result.error, attempt_error::malformed_response);
  EXPECT_EQ(find_header(result.headers, "retry-after"), "7");
  EXPECT_EQ(result.headers.size(), 3U);
  EXPECT_EQ(result.body_excerpt, "slow");
  EXPECT_TRUE(post(client, to(server)).connection_reused);
}

} // namespace
} // namespace postrider::net
