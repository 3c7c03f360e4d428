#pragma once

#include "core/http/address.hpp"
#include "core/http/header.hpp"
#include "net/loop_meters.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

struct ssl_ctx_st;

namespace postrider::net {

using server_tls = std::shared_ptr<ssl_ctx_st>;
/// Takes PEM text. Throws `std::runtime_error` if the pair is unusable.
server_tls make_server_tls(std::string_view chain, std::string_view key);

namespace server {
class body_reservation;
}

struct received_body {
  std::string bytes;
  /// The body counts against `buffer_limit` until this is released.
  std::shared_ptr<server::body_reservation> reservation;
};

/// A handler's request to read the body.
struct body_demand {
  std::string caller; ///< whose share of `buffer_limit` to use
  /// Called on a server thread, with nothing if that share is used up. Not
  /// called if the upload fails; the server then responds by itself.
  std::function<void(std::optional<received_body>)> done;
};

struct server_request {
  std::string method; ///< upper case
  std::string target; ///< path and query as sent
  std::vector<header> headers;
  std::string body;
  std::string peer; ///< `address:port`
  /// Set if `body` has yet to be read; see `bodies_on_demand`. May be called
  /// once, from any thread, before responding.
  std::function<void(body_demand)> read_body = {};

  std::optional<std::string_view> find(std::string_view name) const;
};

struct server_response {
  int status = 200;            ///< 0: no answer, the connection is closed
  std::vector<header> headers; ///< without Content-Length and Connection
  std::string body;
  /// Released when the response is written or the connection has ended.
  std::shared_ptr<void> reservation = {};
};

struct http_server_options {
  std::string address = "127.0.0.1";
  std::uint16_t port = 0; ///< 0: any free port
  std::size_t threads = 1;
  std::size_t body_limit = 1024 * 1024;
  std::size_t header_limit = 16 * 1024;
  std::size_t max_connections = 10'000;
  /// Of one address, or one /64 of IPv6. 0: three quarters of all, so that
  /// nobody alone shuts the others out.
  std::size_t max_connections_per_client = 0;
  /// For the whole head of a request, from its first byte. Also for the TLS
  /// handshake, from the accept.
  std::chrono::milliseconds header_timeout{10'000};
  /// For the whole body.
  std::chrono::milliseconds body_timeout{30'000};
  std::chrono::milliseconds idle_timeout{60'000};
  /// Makes the answer to a request that never reaches the handler (400, 408,
  /// 413, 431, 501, 505, …), so that the caller decides its form.
  std::function<server_response(int status, std::string_view detail)> refuse;
  /// Calls the handler right after the headers. A body that did not arrive with
  /// them is discarded unless the handler calls `read_body`.
  bool bodies_on_demand = false;
  /// Total size of the bodies over 8 KiB that were read on demand.
  std::size_t buffer_limit = 256 << 20;
  /// Exempt from `max_connections_per_client`.
  std::vector<ip_network> trusted_proxies = {};
  server_tls tls = {}; ///< null: plain HTTP
  /// Paths under it take bodies from callers that are not yet authenticated.
  /// These may be gzip, which the handler gets as it came, and have the two
  /// limits below in place of `body_limit` and `buffer_limit`. The handler must
  /// check a declared length itself; up to 64 MiB are passed to it.
  std::string open_prefix = {};
  std::size_t open_body_limit = 1024 * 1024;
  std::size_t open_buffer_limit = 256 << 20;
};

/// An HTTP/1.1 server on threads of its own.
///
/// Strict about framing: a request that two parsers could read differently is
/// refused with 400 and the connection is closed (RELIABILITY 6.2). Requests
/// of one connection are handled one after the other, in order.
class http_server {
public:
  using respond = std::function<void(server_response)>;
  /// Called on a server thread; must not block. `respond` may be called once,
  /// from any thread, at once or later.
  using handler = std::function<void(server_request, respond)>;

  /// Binds and listens; throws `std::runtime_error` that names the address
  /// when that fails. Serves from `start` on.
  http_server(http_server_options options, handler handle);
  ~http_server();
  http_server(const http_server&) = delete;
  http_server& operator=(const http_server&) = delete;

  void start();
  /// Applies the body and buffer limits to new requests, and `tls` and
  /// `trusted_proxies` to new connections. Callable from any thread.
  void apply(const http_server_options& options);
  /// The port that was bound.
  std::uint16_t port() const;
  /// Stops accepting, lets requests that are being handled answer until the
  /// grace ends, closes everything and joins. Idempotent.
  void stop(std::chrono::milliseconds grace = std::chrono::seconds{1});

  /// Open now; from any thread.
  std::size_t connections() const;
  /// One for each thread.
  std::vector<const loop_meters*> meters() const;

private:
  class impl;
  std::unique_ptr<impl> impl_;
};

} // namespace postrider::net
