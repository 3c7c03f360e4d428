#pragma once

#include "tests/support/http2_peer.hpp"

#include <atomic>
#include <functional>
#include <list>
#include <mutex>
#include <string>
#include <thread>

namespace postrider::testing {

/// A TLS server on 127.0.0.1 that runs a function for each HTTP/2 connection,
/// on a thread of its own, and closes the connection when that returns. Clients
/// that do not offer HTTP/2 get 201 to each request.
class http2_server {
public:
  /// `connection` numbers the HTTP/2 connections that have sent a frame.
  using behaviour = std::function<void(http2_peer& peer, int connection)>;

  /// What the handshake says to a client that offers only HTTP/1.1.
  enum class http1_offer { ignored, selected, refused };

  explicit http2_server(behaviour how,
                        http1_offer http1 = http1_offer::ignored);
  ~http2_server();
  http2_server(const http2_server&) = delete;
  http2_server& operator=(const http2_server&) = delete;

  static std::string ca_file();
  std::string url() const;
  int connections() const { return connections_; }
  /// TCP connections, including those that were given up in the handshake.
  int accepted() const { return accepted_; }
  /// Of all HTTP/1.1 requests, with their heads.
  std::size_t http1_bytes() const { return http1_bytes_; }
  /// Of the last whole HTTP/1.1 request.
  std::string last_http1_head() const;

private:
  void accept_all();
  void serve(receiver_socket& socket);
  void serve_http1(receiver_socket& socket);

  behaviour how_;
  http1_offer http1_;
  ssl_ctx_st* tls_;
  int listener_;
  std::atomic<int> connections_{0};
  std::atomic<int> accepted_{0};
  std::atomic<std::size_t> http1_bytes_{0};
  mutable std::mutex head_mutex_;
  std::string last_http1_head_;
  std::list<receiver_socket> sockets_; ///< only the acceptor adds to these two
  std::list<std::thread> threads_;
  std::thread acceptor_;
};

} // namespace postrider::testing
