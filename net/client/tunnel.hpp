#pragma once

#include "core/attempt.hpp"
#include "core/http/address.hpp"
#include "net/client/response_head.hpp"

#include <cstdint>
#include <string>
#include <string_view>

namespace postrider::net::client {

/// What is said to a proxy to get a tunnel, and what its answer means. Knows no
/// socket.
class tunnel {
public:
  /// `credentials` as `user:password`; none are sent when it is empty.
  tunnel(const ip_address& to, std::uint16_t port,
         const std::string& credentials);

  std::string_view unsent() const { return unsent_; }
  void sent(std::size_t bytes) { unsent_.erase(0, bytes); }

  enum class state { asking, open, refused };
  state feed(std::string_view bytes);
  /// Why it was refused. That the proxy wants other credentials is our fault;
  /// that it can't or may not reach the address is laid on the endpoint, as
  /// one endpoint must not look like an outage of all.
  attempt_error error() const;
  std::string detail() const;

private:
  std::string unsent_;
  response_head answer_;
};

} // namespace postrider::net::client
