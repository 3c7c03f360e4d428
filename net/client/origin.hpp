#pragma once

#include "net/http_client.hpp"

#include <cstddef>
#include <cstdint>
#include <string>

namespace postrider::net::client {

/// What makes two requests share connections.
struct origin {
  bool tls = false;
  std::string host;
  std::uint16_t port = 0;
  std::string identity;    ///< of the client certificate
  std::string authorities; ///< the id of the endpoint's CAs
  bool broker = false;     ///< SSRF protection applied the rules for brokers
  bool http2 = false;      ///< was offered, whatever the server chose
};

origin origin_of(const http_request& request);

/// Hash and equality for maps by origin, in which a request can be looked up
/// without copying its host name.
struct by_origin {
  using is_transparent = void;
  std::size_t operator()(const origin& where) const;
  std::size_t operator()(const http_request& whose) const;
  bool operator()(const origin& a, const origin& b) const;
  bool operator()(const http_request& a, const origin& b) const;
  bool operator()(const origin& a, const http_request& b) const {
    return (*this)(b, a);
  }
};

} // namespace postrider::net::client
