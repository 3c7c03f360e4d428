#include "net/client/tunnel.hpp"

#include "net/client/http1/request_head.hpp"

namespace postrider::net::client {

namespace {

constexpr std::size_t longest_answer = 16 * 1024;

} // namespace

tunnel::tunnel(const std::string& host, std::uint16_t port,
               const std::string& credentials)
    : answer_{longest_answer} {
  auto place = host.find(':') == std::string::npos ? host : '[' + host + ']';
  place += ':' + std::to_string(port);
  unsent_ = "CONNECT " + place + " HTTP/1.1\r\nHost: " + place + "\r\n";
  append_proxy_authorization(credentials, unsent_);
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

} // namespace postrider::net::client
