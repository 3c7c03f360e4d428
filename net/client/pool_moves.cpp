// How the pool leaves a host that has moved; see `http_request::resolve_again`.
//
// Such a request waits for the host's current addresses. Connections to others
// take no further request, whichever endpoint it is for, and close when idle.
#include "net/client/pool.hpp"
#include "net/client/settings.hpp"

#include <algorithm>
#include <utility>

namespace postrider::net::client {

namespace {

// Only the proxy knows where a tunnel to a name leads, so this stands in for
// the TTL.
constexpr std::chrono::seconds name_tunnel_ttl{10};

} // namespace

/// False if the request need not wait, as nothing may lead to an old address.
bool pool::await_addresses(exchange_ptr& work) {
  const auto& request = work->request;
  const auto& host = request.target.host;
  if (request.target.literal)
    return false;
  const auto now = steady::now();
  auto found = rechecks_.find(host);
  if (found == rechecks_.end()) {
    leave(host, [now](const pooled_connection& each) {
      return each.path.kind == route_kind::name_tunnel
             && now - each.born() >= name_tunnel_ttl;
    });
    if (!uses_address_of(host))
      return false;
    found = rechecks_.emplace(host, std::make_shared<recheck>()).first;
    names_.resolve(
        host, options().search_domains, found->second,
        [this, host](const lookup_result& result) { rechecked(host, result); });
  }
  const auto until = now
                     + std::min<steady::duration>(request.connect_timeout,
                                                  (work->deadline - now) / 2);
  found->second->push_back({std::move(work), until});
  ++rechecking_;
  return true;
}

bool pool::uses_address_of(const std::string& host) const {
  const auto connected = [&](const pooled_ptr& each) {
    return each->path.address && !each->host_moved
           && each->where().host == host;
  };
  const auto connecting = [&](const dialling& each) {
    return !each.connecting->checked_addresses().empty() && !each.host_moved
           && each.work->request.target.host == host;
  };
  return std::ranges::any_of(connections_, connected)
         || std::ranges::any_of(dials_, connecting);
}

void pool::rechecked(const std::string& host, const lookup_result& found) {
  // Name servers that fail say nothing about the host.
  if (!found.addresses.empty() || found.error == attempt_error::dns_failure) {
    const auto is_gone = [&found](const ip_address& address) {
      return std::ranges::count(found.addresses, address) == 0;
    };
    leave(host, [&](const pooled_connection& each) {
      return each.path.address && is_gone(*each.path.address);
    });
    for (auto& each : dials_)
      if (each.work->request.target.host == host
          && std::ranges::any_of(each.connecting->checked_addresses(), is_gone))
        each.host_moved = true;
  }
  const auto ended = rechecks_.extract(host);
  for (auto& each : *ended.mapped()) {
    --rechecking_;
    admit(std::move(each.work));
  }
}

void pool::leave(const std::string& host,
                 const std::function<bool(const pooled_connection&)>& is_old) {
  // Backwards: one that leaves is replaced by one that was looked at.
  for (auto i = connections_.size(); i-- > 0;) {
    if (!is_old(*connections_[i]) || connections_[i]->where().host != host)
      continue;
    const auto each = connections_[i];
    each->host_moved = true;
    if (each->idle())
      retire(each);
  }
}

/// Requests whose lookup is overdue use the connections that there are.
void pool::release_rechecks(steady::time_point due_by) {
  std::vector<exchange_ptr> released;
  for (const auto& [host, requests] : rechecks_) {
    for (auto& each : *requests)
      if (each.until <= due_by)
        released.push_back(std::move(each.work));
    std::erase_if(*requests, [](const follower& each) { return !each.work; });
  }
  std::erase_if(rechecks_,
                [](const auto& entry) { return entry.second->empty(); });
  rechecking_ -= released.size();
  resubmit(std::move(released));
}

} // namespace postrider::net::client
