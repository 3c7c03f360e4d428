#pragma once

#include "net/http_client.hpp"

#include <cstdint>
#include <optional>

namespace postrider::net::client {

enum class route_kind : std::uint8_t {
  direct,
  address_tunnel, ///< CONNECT to an address that the node has checked
  name_tunnel,    ///< CONNECT to the URL's host, which the proxy resolves
  forwarded,      ///< plain HTTP, sent to the proxy in absolute form
};

/// How a connection reaches its origin.
struct route {
  route_kind kind = route_kind::direct;
  std::optional<ip_address> address; ///< unknown if the proxy resolves
};

inline bool proxy_resolves(route_kind kind) {
  return kind == route_kind::name_tunnel || kind == route_kind::forwarded;
}

/// The route as far as the URL decides it. A host is also reached directly if
/// it turns out to have an address in `no_proxy`.
inline route_kind route_to(const url& where,
                           const http_client_options& options) {
  if (!options.proxy || exempts(options.no_proxy, where.host, where.port))
    return route_kind::direct;
  if (!options.proxy_resolves)
    return route_kind::address_tunnel;
  return where.tls ? route_kind::name_tunnel : route_kind::forwarded;
}

} // namespace postrider::net::client
