#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <list>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace postrider::net::client {

struct tls_session {
  using time_point = std::chrono::system_clock::time_point;

  std::string bytes; ///< holds key material: never log it
  time_point expires;
  /// When the certificates must be verified again. Sessions that descend from
  /// this one inherit it.
  time_point verified_until;
  bool single_use = false;  ///< TLS 1.3
  std::uint64_t serial = 0; ///< set by the cache; newer ones have higher ones
};

struct tls_cache_limits {
  std::size_t keys = 65'536;
  std::size_t bytes = std::size_t{32} * 1024 * 1024;
  std::size_t sessions_per_key = 64;
  std::size_t bytes_per_key = std::size_t{64} * 1024;
};

/// Serialized TLS sessions by key. Over a limit, the least recently used key or
/// a key's oldest session is dropped. Thread-safe.
class tls_session_cache {
public:
  using time_point = tls_session::time_point;

  explicit tls_session_cache(tls_cache_limits limits = {}) : limits_{limits} {}

  /// A session that is not `single_use` replaces the key's others.
  void put(const std::string& key, tls_session session, time_point now);
  /// Removes and returns the newest session that has not expired. The last one
  /// stays until another arrives: most servers accept a ticket twice, and the
  /// others fall back to a full handshake.
  std::optional<tls_session> take(const std::string& key, time_point now);
  /// The server did not accept this session, so older ones are dropped too.
  void reject(const std::string& key, std::uint64_t serial);
  /// Drops the key's sessions and accepts none before `until`.
  void suspend(const std::string& key, time_point until);

  std::size_t bytes() const;

private:
  struct entry {
    std::string key;
    std::vector<tls_session> sessions = {}; ///< oldest first
    bool last_was_taken = false;
    time_point suspended_until = {};
    std::size_t bytes = 0; ///< its share of `bytes_`
  };

  entry* touch(const std::string& key);
  entry& touch_or_add(const std::string& key);
  void enforce_limits(entry& changed);

  const tls_cache_limits limits_;
  mutable std::mutex mutex_;
  std::list<entry> entries_; ///< most recently used first
  std::unordered_map<std::string_view, std::list<entry>::iterator> index_;
  std::size_t bytes_ = 0;
  std::uint64_t serial_ = 0;
};

} // namespace postrider::net::client
