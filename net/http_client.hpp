#pragma once

#include "core/attempt.hpp"
#include "core/http/address.hpp"
#include "core/http/header_lines.hpp"
#include "core/http/no_proxy.hpp"
#include "core/http/url.hpp"
#include "core/model.hpp"
#include "net/byte_stream.hpp"
#include "net/client_meters.hpp"
#include "net/name_server.hpp"

#include <atomic>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace postrider {
struct grant;
} // namespace postrider

namespace postrider::net {

namespace client {
struct settings;
} // namespace client

struct http_client_options {
  address_guard guard;
  /// Asked for names instead of the system's name servers.
  std::optional<name_server> names;
  /// An HTTP proxy, which is asked for tunnels (CONNECT) to the addresses that
  /// SSRF protection has checked. Its own address is not checked.
  std::optional<url> proxy = {};
  std::string proxy_credentials = {}; ///< `user:password`, if it wants any
  /// The proxy gets host names instead, unchecked, and plain HTTP requests in
  /// absolute form.
  bool proxy_resolves = false;
  no_proxy_list no_proxy = {}; ///< reached directly, with every check
  /// PEM bundle to trust; the system's store when empty.
  std::string ca_file;
  /// An idle connection is closed after this long.
  std::chrono::milliseconds idle_timeout{30'000};
  /// A connection is never reused past this age, so that a name that moved
  /// is looked up (and guarded) again.
  std::chrono::milliseconds max_connection_age{300'000};
  /// Beyond these, one that was idle for a second is closed.
  std::size_t max_idle_per_origin = 32;
  /// Kept of the response body.
  std::size_t excerpt_limit = 4 * 1024;
  /// Read of the response body before the connection is closed instead.
  std::size_t body_limit = 64 * 1024;
  std::size_t header_limit = 64 * 1024;
  /// Open or being opened, all origins together. Further requests wait for one
  /// within their own timeout.
  std::size_t max_connections = 4096;
  /// See `accept_known_server`. For calls to our own API, never for deliveries.
  std::string known_server = {};
  /// Applies the search list of resolv.conf.
  bool search_domains = false;
  /// An HTTP/1.1 response body may take the rest of the request's timeout.
  bool await_body = false;
  /// For the broker clients that run on this loop. May be null.
  std::shared_ptr<const std::vector<grant>> grants = {};
};

/// Options with the trust store made of them.
using http_client_settings = std::shared_ptr<const client::settings>;
/// Throws `std::runtime_error` when the CA file can't be used.
http_client_settings make_settings(http_client_options options);

/// One request. `headers` is complete but for `Host` and `Content-Length`.
struct http_request {
  url target;
  header_lines headers;
  bytes_ptr body;
  /// For lookup, connect and TLS handshake together.
  std::chrono::milliseconds connect_timeout{3'000};
  /// To the end of the response body, not counting this loop's own delays
  /// before the request is sent.
  std::chrono::milliseconds timeout{15'000};
  std::string_view method = "POST"; ///< a literal
  /// In nanoseconds of the steady clock. Looked at right before the first byte
  /// is sent; past it nothing is, and the result is `cancelled`.
  std::shared_ptr<const std::atomic<std::int64_t>> begin_before = {};
  /// Of its endpoint, for a certificate of ours and a token; mostly null.
  /// Connections are shared only by those who show the same certificate.
  std::shared_ptr<const endpoint_extras> extras = {};
  /// This long after `begin_before`, unless that has moved on, a request in
  /// flight is aborted. Without a status line its result is `cancelled`.
  std::chrono::milliseconds abort_after{0};
  bool whole_answer = false; ///< keeps up to 64 KiB of the response body
  /// Converts a compressed, UTF-16 or Latin-1 response body to UTF-8.
  bool text_response = false;
  bool http2 = false;      ///< offers it by ALPN; has no effect without TLS
  std::string tenant = {}; ///< TLS sessions are resumed only within one tenant
  /// Looks the host up even if a connection is pooled, within the DNS TTL, and
  /// stops using connections to addresses that it no longer has.
  bool resolve_again = false;
};

struct http_client_gauges {
  std::size_t active = 0;
  std::size_t idle = 0;
};

/// An I/O loop on a thread of its own, with keep-alive connections per origin.
///
/// Every address is looked up, judged by the guard and then dialled as judged,
/// on each new connection, unless a proxy resolves. No redirect is followed and
/// nothing is tried twice, except once on a new connection after a 421, or if a
/// reused one ends before the first byte of a response. A connection with
/// unread, surplus or malformed bytes is never used again. As soon as a
/// complete status line was read it is the result's status, whatever happens
/// afterwards; a response that is not complete one second later is cut off and
/// the connection closed.
///
/// Over HTTP/2 these rules apply to the request's stream. A request that the
/// server declares unprocessed is also resent, a bounded number of times.
class http_client {
public:
  /// Throws `std::runtime_error` when the CA file can't be used.
  explicit http_client(http_client_options options);
  /// Clients that share settings also share TLS sessions.
  explicit http_client(http_client_settings settings);
  ~http_client();
  http_client(const http_client&) = delete;
  http_client& operator=(const http_client&) = delete;

  using callback = std::function<void(attempt_result)>;

  /// Starts a request; callable from any thread. `done` is called exactly
  /// once, on the loop's thread, and must not block or throw. After `stop` it
  /// is called with `cancelled`, within `send`.
  void send(http_request request, callback done);

  /// The same for many, with one wake-up of the loop.
  void send(std::vector<std::pair<http_request, callback>> requests);

  /// From now on requests are sent under these settings. What is under way
  /// ends under those before, and a connection that was opened under them is
  /// not used again. Callable from any thread.
  void apply(http_client_settings settings);

  /// The options that were last applied; a new object after each `apply`.
  /// Callable from any thread.
  std::shared_ptr<const http_client_options> options() const;

  /// Connects as for a request, with the same DNS, SSRF protection and TLS but
  /// no proxy. Only on the loop's thread; null once the loop is stopping. The
  /// caller bounds the number of streams.
  std::shared_ptr<byte_stream>
  open_stream(const url& where, std::shared_ptr<const endpoint_extras> as,
              std::chrono::milliseconds connect_timeout,
              std::weak_ptr<stream_handler> handler);

  /// For a lookup by another library that began at `began` and got no answer:
  /// tells `done`, on the loop's thread, whether this node's resolver is the
  /// cause. Callable from any thread. After `stop`, `done` is not called.
  void explain_dns_failure(std::chrono::steady_clock::time_point began,
                           std::function<void(bool)> done) const;

  /// The caller is on the loop's thread.
  bool on_loop() const;
  /// Runs `job` on the loop when what is ready now has run. From any thread;
  /// what the loop's thread handed over before the end of `stop` still runs.
  void later(std::function<void()> job);

  /// Ends every request as `cancelled` (or by the status it already has),
  /// closes the connections and joins the thread. Idempotent; not to be called
  /// from a callback.
  void stop();

  http_client_gauges gauges() const;
  const http_client_meters& meters() const;

private:
  class impl;
  std::unique_ptr<impl> impl_;
};

} // namespace postrider::net
