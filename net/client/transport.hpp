#pragma once

#include "net/client/tls/tls.hpp"

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace postrider {
class tenant_workers;
} // namespace postrider

namespace postrider::net::client {

class late_authentication;

using tcp_socket =
    boost::asio::basic_stream_socket<boost::asio::ip::tcp,
                                     boost::asio::io_context::executor_type>;

/// A connected socket, plain or under TLS. Nothing here blocks; what can't go
/// on says what it waits for. The loop's thread has SIGPIPE blocked.
class transport {
public:
  enum class state {
    done,
    want_read,
    want_write,
    end,    ///< the peer closed in order
    failed, ///< reset, or a fault of TLS
  };
  struct outcome {
    state what = state::done;
    std::size_t bytes = 0;
  };

  /// The socket is in non-blocking mode.
  explicit transport(tcp_socket socket)
      : socket_{std::move(socket)}, handle_{socket_.native_handle()} {}
  transport(transport&& other) noexcept
      : socket_{std::move(other.socket_)},
        handle_{std::exchange(other.handle_, -1)},
        late_{std::move(other.late_)},
        tls_{std::move(other.tls_)} {}
  ~transport();

  /// Puts TLS between; `handshake` has to be `done` before anything is sent.
  void secure(ssl_ptr tls) { tls_ = std::move(tls); }
  bool secured() const { return tls_ != nullptr; }
  state handshake();
  /// After the handshake: the peer has selected this ALPN protocol.
  bool negotiated(std::string_view protocol) const {
    return tls_ && selected_protocol(tls_.get()) == protocol;
  }
  /// After the handshake: it resumed a session.
  bool resumed() const;
  /// For a while, connections like this one offer no session.
  void suspend_resumption();
  /// After the handshake: answers certificate requests from now on, where the
  /// protocols allow them. False when out of memory.
  bool allow_late_authentication(tenant_workers& workers,
                                 const std::string& tenant);
  /// While such an answer is computed, `read` and `write` wait. No readiness
  /// edge marks the end of that, so `resume` is called on the loop.
  void on_late_answer(std::function<void()> resume);
  /// Why TLS `failed`, asked right after it did.
  tls_fault fault() const;
  /// Right after a `read` or a wait has ended without data: the fault, if one
  /// side has refused the other after the handshake.
  std::optional<tls_fault> refusal() const;

  outcome read(char* into, std::size_t room);
  /// Under TLS: the last `read` emptied the socket and OpenSSL's buffer, so
  /// another finds nothing before the next readiness edge. False when plain.
  bool drained() const;
  /// Sends some of `head` followed by `body`.
  outcome write(std::string_view head, std::string_view body);

  tcp_socket& socket() { return socket_; }
  /// Takes it from its loop's reactor: from now on whoever watches the handle
  /// tells when to go on. It still closes with this.
  int take_over();
  /// Ends TLS in order as far as that is possible at once, and closes.
  void close();
  /// Makes `close` reset the connection and drop what the kernel has queued.
  void discard_unsent();

private:
  outcome of_tls(int result);
  bool answering() const;
  outcome write_tls(std::string_view bytes);

  tcp_socket socket_; ///< not open when it was taken over
  int handle_;        ///< -1: closed
  std::shared_ptr<late_authentication> late_; ///< mostly null
  std::size_t unflushed_ = 0; ///< of a `write` whose record `late_` still has
  ssl_ptr tls_;
};

} // namespace postrider::net::client
