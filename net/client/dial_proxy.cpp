// The part of a dial that goes through a proxy.
#include "net/client/dial.hpp"
#include "net/client/settings.hpp"

#include <algorithm>
#include <utility>

namespace postrider::net::client {

const std::optional<url>& dial::proxy() const {
  static const std::optional<url> none;
  return direct_ ? none : tools_.settings->options.proxy;
}

bool dial::reaches_for_proxy() const {
  return phase_ == phase::finding_proxy
         || (phase_ == phase::connecting && proxy());
}

void dial::find_proxy(std::vector<ip_address> judged) {
  // The proxy has one try for each, and most have no IPv6.
  std::stable_partition(judged.begin(), judged.end(),
                        [](const ip_address& each) { return each.v4; });
  judged_.assign(judged.begin(), judged.end());
  phase_ = phase::finding_proxy;
  look_up(*proxy(), &dial::found_proxy);
}

void dial::found_proxy(const lookup_result& found) {
  if (phase_ != phase::finding_proxy)
    return;
  if (found.addresses.empty())
    return fail(found.error, found.fault);
  at_proxy_ = found.addresses;
  connect_to(at_proxy_);
}

void dial::begin_tunnel() {
  phase_ = phase::tunnelling;
  tunnel_.emplace(judged_.front(), where_.port,
                  tools_.settings->options.proxy_credentials);
  judged_.pop_front();
  drive_tunnel();
}

void dial::drive_tunnel() {
  auto& link = *result_.link;
  while (!tunnel_->unsent().empty()) {
    const auto [what, bytes] = link.write(tunnel_->unsent(), {});
    if (what == transport::state::want_write)
      return wait_for(tcp_socket::wait_write);
    if (what != transport::state::done)
      return tunnel_refused(attempt_error::connect_failed,
                            "the proxy closed the connection");
    tunnel_->sent(bytes);
  }
  char buffer[2048];
  for (;;) {
    const auto [what, bytes] = link.read(buffer, sizeof buffer);
    if (what == transport::state::want_read)
      return wait_for(tcp_socket::wait_read);
    if (what != transport::state::done)
      return tunnel_refused(attempt_error::connect_failed,
                            "the proxy closed the connection");
    const auto now = tunnel_->feed({buffer, bytes});
    if (now == tunnel::state::open)
      return reached();
    if (now == tunnel::state::refused)
      return tunnel_refused(tunnel_->error(), tunnel_->detail());
  }
}

/// The next judged address, on a new connection to the proxy.
void dial::tunnel_refused(attempt_error error, std::string detail) {
  if (judged_.empty() || error == attempt_error::proxy_failure)
    return fail(error, std::move(detail));
  result_.link.reset();
  connect_to(at_proxy_);
}

} // namespace postrider::net::client
