#pragma once

#include "tests/net/http_client_fixture.hpp"
#include "tests/support/http2_server.hpp"

#include <atomic>
#include <future>
#include <string>
#include <vector>

namespace postrider::net {

using testing::http2_peer;
using testing::http2_server;

class Http2 : public ::testing::Test {
protected:
  using pending = std::future<attempt_result>;

  static http_client_options trusting() {
    auto options = loopback_allowed();
    options.ca_file = http2_server::ca_file();
    return options;
  }

  static http_request to(const http2_server& server, std::string body = "{}") {
    auto request = request_to(server.url(), std::move(body));
    request.http2 = true;
    request.connect_timeout = request.timeout = 25s;
    return request;
  }

  /// Hands them to the loop together.
  std::vector<pending> send_all(std::vector<http_request> requests) {
    std::vector<std::pair<http_request, http_client::callback>> batch;
    std::vector<pending> results;
    for (auto& each : requests) {
      const auto promise = std::make_shared<std::promise<attempt_result>>();
      results.push_back(promise->get_future());
      batch.emplace_back(std::move(each), [promise](attempt_result result) {
        promise->set_value(std::move(result));
      });
    }
    client.send(std::move(batch));
    return results;
  }

  pending send(http_request request) {
    return std::move(send_all({std::move(request)}).front());
  }

  /// With the bodies "0", "1" and so on.
  std::vector<pending> send_numbered(const http2_server& server, int count) {
    std::vector<http_request> requests;
    requests.reserve(static_cast<std::size_t>(count));
    for (int i = 0; i < count; ++i)
      requests.push_back(to(server, std::to_string(i)));
    return send_all(std::move(requests));
  }

  static void expect_delivered(std::vector<pending> results) {
    for (auto& each : results) {
      const auto result = each.get();
      EXPECT_EQ(result.status, 200)
          << to_string(result.error) << ": " << result.detail;
    }
  }

  /// Leaves a connection that has had its SETTINGS and one response.
  void warm_up(const http2_server& server) {
    ASSERT_EQ(post(client, to(server, "warm")).status, 200);
  }

  http_client client{trusting()};
};

/// Answers that many requests with 200.
inline void answer_some(http2_peer& peer, int count) {
  while (count-- > 0)
    if (const auto request = peer.next_request())
      peer.respond(request->id, 200);
}

inline void answer_all(http2_peer& peer) {
  while (const auto request = peer.next_request())
    peer.respond(request->id, 200);
}

/// Reads that many requests without answering.
inline std::vector<testing::http2_request> collect(http2_peer& peer,
                                                   std::size_t count) {
  std::vector<testing::http2_request> all;
  while (all.size() < count)
    if (auto request = peer.next_request())
      all.push_back(std::move(*request));
    else
      break;
  return all;
}

/// A server that plays `first` on its first connection and answers on others.
inline http2_server::behaviour
at_first(std::function<void(http2_peer&)> first) {
  return [first = std::move(first)](http2_peer& peer, int connection) {
    peer.settings({});
    if (connection == 0)
      first(peer);
    else
      answer_all(peer);
  };
}

} // namespace postrider::net
