#pragma once

#include "net/http_server.hpp"

#include <boost/asio/ip/tcp.hpp>

#include <cstddef>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

struct ssl_st;

namespace postrider::net::server {

/// The server side of TLS on a non-blocking socket. Unlike Asio's ssl::stream,
/// it keeps no buffers while idle and needs no second instantiation of Beast.
/// The thread must have SIGPIPE blocked.
class tls_stream {
public:
  /// Never called from within the initiating function. It must keep the stream
  /// and the socket alive.
  using completion =
      std::function<void(boost::system::error_code, std::size_t)>;

  tls_stream(boost::asio::ip::tcp::socket& socket, const server_tls& context);

  void handshake(completion done);
  void read_some(boost::asio::mutable_buffer into, completion done);
  void write(std::string bytes, completion done);
  /// Whether all was written without waiting. If not, close the connection.
  bool try_write(std::string_view bytes);
  /// Sends close_notify once, if that is possible without waiting.
  void shutdown();

private:
  /// Repeats an OpenSSL call until it succeeds or fails for good.
  void run(std::function<int(std::size_t& count)> step, completion done);

  boost::asio::ip::tcp::socket& socket_;
  std::unique_ptr<ssl_st, void (*)(ssl_st*)> ssl_;
  bool failed_;
};

} // namespace postrider::net::server
