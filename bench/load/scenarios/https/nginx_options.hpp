#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace postrider::app {

/// How a port of nginx is served.
enum class nginx_mode : std::uint8_t {
  plain,   ///< HTTP/1.1 without TLS
  http1,   ///< TLS, offering only HTTP/1.1
  http2,   ///< TLS, offering HTTP/2 and HTTP/1.1
  closing, ///< as `http1`, closing each connection after one response
};

struct nginx_options {
  std::string program;           ///< empty: search for it
  std::vector<nginx_mode> modes; ///< each gets a port
  /// Loopback addresses. Each costs nginx one descriptor per mode; 20 share a
  /// certificate.
  std::vector<std::string> addresses{"127.0.0.1"};
  std::string directives; ///< added to the `http` block
};

} // namespace postrider::app
