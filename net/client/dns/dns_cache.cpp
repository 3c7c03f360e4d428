#include "net/client/dns/dns_cache.hpp"

#include <algorithm>

namespace postrider::net::client {

const lookup_result* dns_cache::find(const std::string& name,
                                     time_point now) const {
  const auto found = entries_.find(name);
  if (found == entries_.end() || now >= found->second.expiry->first)
    return nullptr;
  return &found->second.result;
}

void dns_cache::put(const std::string& name, const lookup_result& result,
                    time_point now) {
  erase(name);
  if (result.addresses.empty() || result.ttl.count() <= 0)
    return;
  if (entries_.size() == capacity)
    erase(by_expiry_.begin()->second);
  const auto expires = now + std::min(result.ttl, max_ttl);
  entries_.emplace(name, entry{result, by_expiry_.emplace(expires, name)});
}

void dns_cache::erase(const std::string& name) {
  if (const auto removed = entries_.extract(name))
    by_expiry_.erase(removed.mapped().expiry);
}

} // namespace postrider::net::client
