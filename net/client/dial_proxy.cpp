// The part of a dial that goes through a proxy.
#include "net/client/dial.hpp"
#include "net/client/settings.hpp"

#include <algorithm>
#include <utility>

namespace postrider::net::client {

const url* dial::proxy() const {
  const auto& configured = tools_.settings->options.proxy;
  return configured && result_.path.kind != route_kind::direct ? &*configured
                                                               : nullptr;
}

/// What SSRF protection can tell about a name that only the proxy resolves.
void dial::check_name() {
  if (phase_ != phase::resolving)
    return;
  if (const auto why = guard().refuse_port(where_.port))
    return refused(*why);
  if (where_.local_name() && guard().allow.empty())
    return refused("private");
  find_proxy();
}

void dial::choose_route(std::vector<ip_address> allowed) {
  const auto needs_proxy = [this](const ip_address& each) {
    return !exempts(tools_.settings->options.no_proxy, each, where_.port);
  };
  if (proxy() && !std::ranges::all_of(allowed, needs_proxy)) {
    std::erase_if(allowed, needs_proxy);
    result_.path.kind = route_kind::direct;
  }
  if (!proxy_resolves(result_.path.kind))
    checked_ = std::move(allowed);
  if (proxy())
    find_proxy();
  else
    connect_to(checked_);
}

bool dial::reaches_for_proxy() const {
  return phase_ == phase::finding_proxy
         || (phase_ == phase::connecting && proxy());
}

void dial::find_proxy() {
  // The proxy has one try for each, and most have no IPv6.
  std::stable_partition(checked_.begin(), checked_.end(),
                        [](const ip_address& each) { return each.v4; });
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
  auto& address = result_.path.address;
  if (!checked_.empty())
    address = checked_[asked_for_++];
  tunnel_.emplace(address ? to_string(*address) : where_.host, where_.port,
                  tools_.settings->options.proxy_credentials);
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
    if (now == tunnel::state::refused) {
      auto [error, detail] = tunnel_->refusal();
      return tunnel_refused(error, std::move(detail));
    }
  }
}

/// The next judged address, on a new connection to the proxy.
void dial::tunnel_refused(attempt_error error, std::string detail) {
  if (asked_for_ == checked_.size() || error == attempt_error::proxy_failure)
    return fail(error, std::move(detail));
  result_.link.reset();
  connect_to(at_proxy_);
}

} // namespace postrider::net::client
