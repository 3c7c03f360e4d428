#include "net/client/tunnel.hpp"

#include "core/crypto/base64.hpp"

namespace postrider::net::client {

namespace {

constexpr std::size_t longest_answer = 16 * 1024;

} // namespace

tunnel::tunnel(const ip_address& to, std::uint16_t port,
               const std::string& credentials)
    : answer_{longest_answer} {
  auto place = to_string(to);
  if (!to.v4)
    place = '[' + place + ']';
  place += ':' + std::to_string(port);
  unsent_ = "CONNECT " + place + " HTTP/1.1\r\nHost: " + place + "\r\n";
  if (!credentials.empty())
    unsent_ +=
        "Proxy-Authorization: Basic " + encode_base64(credentials) + "\r\n";
  unsent_ += "\r\n";
}

tunnel::state tunnel::feed(std::string_view bytes) {
  const auto used = answer_.feed(bytes);
  if (!answer_.over())
    return state::asking;
  // Nobody speaks in the tunnel before we do: more would be an answer to a
  // request that was not made.
  const bool opened = answer_.at() == response_head::state::done
                      && answer_.status() / 100 == 2 && used == bytes.size();
  return opened ? state::open : state::refused;
}

attempt_error tunnel::error() const {
  return answer_.status() == 407 ? attempt_error::proxy_failure
                                 : attempt_error::connect_failed;
}

std::string tunnel::detail() const {
  if (answer_.status() == 0)
    return "invalid response from the proxy";
  return "the proxy returned " + std::to_string(answer_.status());
}

} // namespace postrider::net::client
