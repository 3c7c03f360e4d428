// Bodies that exceed a server's windows, and their effect on other requests.
// The server answers 200 over HTTP/2 and 201 over HTTP/1.1.
#include "tests/net/http2_fixture.hpp"

#include <list>

namespace postrider::net {
namespace {

using http1_offer = http2_server::http1_offer;

void open_windows_wide(http2_peer& peer) {
  peer.replenish = false;
  peer.settings({{NGHTTP2_SETTINGS_INITIAL_WINDOW_SIZE, 1 << 30}});
  peer.window_update(0, 1 << 30);
}

class Http2Bodies : public Http2 {
protected:
  static http_request sized(const http2_server& server, std::size_t size) {
    return to(server, std::string(size, 'x'));
  }

  /// Sends both together, and returns what has `arrived` while the callback of
  /// `failing` holds the loop.
  std::size_t sent_before(http_request large, http_request failing,
                          const std::function<std::size_t()>& arrived) {
    std::promise<std::size_t> seen;
    std::promise<attempt_result> result;
    std::vector<std::pair<http_request, http_client::callback>> both;
    both.emplace_back(std::move(large), [&](attempt_result outcome) {
      result.set_value(std::move(outcome));
    });
    both.emplace_back(std::move(failing), [&](const attempt_result&) {
      EXPECT_TRUE(eventually([&] { return arrived() > 100'000; }));
      std::this_thread::sleep_for(200ms); // shows that no more comes
      seen.set_value(arrived());
    });
    client.send(std::move(both));
    EXPECT_EQ(result.get_future().get().status.value_or(0) / 100, 2);
    return seen.get_future().get();
  }
};

TEST_F(Http2Bodies, ALargeOneUsesHttp1WhateverTheWindows) {
  const http2_server server{at_first([](http2_peer& peer) {
                              open_windows_wide(peer);
                              answer_all(peer);
                            }),
                            http1_offer::selected};
  for (int round = 0; round < 2; ++round) {
    EXPECT_EQ(post(client, sized(server, 65'536)).status, 201);
    EXPECT_EQ(post(client, sized(server, 65'535)).status, 200);
  }
  EXPECT_EQ(server.accepted(), 2);
}

TEST_F(Http2Bodies, OneBeyondTheStreamWindowUsesHttp1) {
  const http2_server server{
      at_first([](http2_peer& peer) {
        peer.settings({{NGHTTP2_SETTINGS_INITIAL_WINDOW_SIZE, 1000}});
        answer_all(peer);
      }),
      http1_offer::selected};
  warm_up(server);
  EXPECT_EQ(post(client, sized(server, 1001)).status, 201);
  EXPECT_EQ(post(client, sized(server, 1000)).status, 200);
}

TEST_F(Http2Bodies, ThoseBeyondTheConnectionWindowUseHttp1) {
  const http2_server server{at_first(answer_all), http1_offer::selected};
  warm_up(server);
  const auto request = sized(server, 30'000);
  auto expired = request; // must give its share of the window back
  expired.begin_before = std::make_shared<std::atomic<std::int64_t>>(0);
  for (int round = 0; round < 2; ++round) {
    std::vector<int> statuses;
    for (auto& each : send_all({request, request, request, to(server)}))
      statuses.push_back(each.get().status.value_or(0));
    EXPECT_EQ(statuses, (std::vector{200, 200, 201, 200}));
    EXPECT_EQ(post(client, expired).error, attempt_error::cancelled);
  }
  EXPECT_EQ(server.accepted(), 2);
}

TEST_F(Http2Bodies, StayOnHttp2UnlessTheServerSelectsHttp1) {
  std::list<http2_server> servers; // kept, so that no port is used twice
  for (const auto http1 : {http1_offer::ignored, http1_offer::refused}) {
    const auto& server = servers.emplace_back(at_first(answer_all), http1);
    for (int round = 0; round < 3; ++round)
      EXPECT_EQ(post(client, sized(server, 100'000)).status, 200);
    EXPECT_EQ(server.http1_bytes(), 0U);
    EXPECT_EQ(server.accepted(), 2);
  }
}

TEST_F(Http2Bodies, NoRequestQueuesBehindALargeOneThatWaitsForWindow) {
  std::atomic<bool> overtaken{false};
  const http2_server server{at_first([&](http2_peer& peer) {
    answer_some(peer, 1);
    peer.replenish = false;
    while (!overtaken)
      if (peer.readable(10ms) && !peer.read_frame())
        return;
    open_windows_wide(peer);
    answer_all(peer);
  })};
  ASSERT_EQ(post(client, sized(server, 100'000)).status, 200);
  auto results = send_all({sized(server, 1'000'000), to(server)});
  EXPECT_EQ(results[1].get().status, 200);
  overtaken = true;
  EXPECT_EQ(results[0].get().status, 200);
  // A connection whose queue had stalled would be closed by now.
  EXPECT_EQ(client.gauges().idle, 2U);
}

TEST_F(Http2Bodies, TheLoopTurnsWhileOneIsWrittenOverHttp1) {
  const http2_server server{at_first(answer_all), http1_offer::selected};
  ASSERT_EQ(post(client, sized(server, 70'000)).status, 201);
  auto invalid = to(server);
  invalid.target.port = 0;
  EXPECT_LT(sent_before(sized(server, 25'000'000), invalid,
                        [&] { return server.http1_bytes(); }),
            400'000U);
}

TEST_F(Http2Bodies, TheLoopTurnsWhileOneIsWrittenOverHttp2) {
  std::atomic<std::size_t> arrived{0};
  const http2_server server{at_first([&](http2_peer& peer) {
    open_windows_wide(peer);
    answer_some(peer, 1);
    const auto id = peer.next_request(false).value().id;
    peer.read_until([&] {
      arrived = peer.requests.at(id).body.size();
      return arrived == 25'000'000;
    });
    peer.respond(id, 200);
  })};
  ASSERT_EQ(post(client, sized(server, 70'000)).status, 200);
  auto expired = to(server);
  expired.begin_before = std::make_shared<std::atomic<std::int64_t>>(0);
  EXPECT_LT(sent_before(sized(server, 25'000'000), expired,
                        [&] { return arrived.load(); }),
            400'000U);
}

} // namespace
} // namespace postrider::net
