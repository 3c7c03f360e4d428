#pragma once

#include "net/client/dns/lookup_result.hpp"

#include <chrono>
#include <cstddef>
#include <map>
#include <string>
#include <unordered_map>

namespace postrider::net::client {

/// Keeps successful lookups for their TTL, up to `max_ttl`. When full, it
/// evicts the entry that expires first. Not thread-safe.
class dns_cache {
public:
  using time_point = std::chrono::steady_clock::time_point;

  static constexpr std::size_t capacity = 10'000;
  static constexpr std::chrono::seconds max_ttl{300};

  /// Null if absent or expired. Valid until the cache next changes.
  const lookup_result* find(const std::string& name, time_point now) const;
  void put(const std::string& name, const lookup_result& result,
           time_point now);
  void erase(const std::string& name);

private:
  using expiry_index = std::multimap<time_point, std::string>;
  struct entry {
    lookup_result result;
    expiry_index::iterator expiry;
  };

  std::unordered_map<std::string, entry> entries_;
  expiry_index by_expiry_;
};

} // namespace postrider::net::client
