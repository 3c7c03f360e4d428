#pragma once

#include "net/client/proxy_refusal.hpp"
#include "net/client/response_head.hpp"

#include <cstdint>
#include <string>
#include <string_view>

namespace postrider::net::client {

/// What is said to a proxy to get a tunnel, and what its answer means. Knows no
/// socket.
class tunnel {
public:
  /// `host` is a name, or an address without brackets. `credentials` as
  /// `user:password`; none are sent when it is empty.
  tunnel(const std::string& host, std::uint16_t port,
         const std::string& credentials);

  std::string_view unsent() const { return unsent_; }
  void sent(std::size_t bytes) { unsent_.erase(0, bytes); }

  enum class state { asking, open, refused };
  state feed(std::string_view bytes);
  proxy_refusal refusal() const {
    return tunnel_refusal(answer_.status(), answer_.fields());
  }

private:
  std::string unsent_;
  response_head answer_;
};

} // namespace postrider::net::client
