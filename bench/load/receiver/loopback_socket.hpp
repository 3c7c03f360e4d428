#pragma once

#include <cstdint>

namespace postrider::app {

/// A bound, non-blocking IPv4 socket.
class loopback_socket {
public:
  /// `type` is `SOCK_DGRAM`, or `SOCK_STREAM`, which also listens. Port 0 is
  /// any free one. Throws `std::system_error`.
  loopback_socket(int type, const char* address, std::uint16_t port);
  ~loopback_socket();
  loopback_socket(const loopback_socket&) = delete;
  loopback_socket& operator=(const loopback_socket&) = delete;

  int descriptor() const noexcept { return descriptor_; }
  std::uint16_t port() const noexcept { return port_; }

private:
  int descriptor_;
  std::uint16_t port_ = 0;
};

} // namespace postrider::app
