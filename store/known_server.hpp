#pragma once

#include "store/pooler_checks.hpp"

#include <atomic>
#include <cstdint>
#include <memory>
#include <mutex>
#include <optional>
#include <string>

namespace postrider::store {

/// A field is empty or 0 if the server does not reveal it to this role.
struct server_identity {
  std::string system;         ///< the cluster's system identifier
  std::uint32_t timeline = 0; ///< rises with each promotion
  /// Equal in physical copies of a database; differs in another installation
  /// and after a dump is restored. Stands in for `system`.
  std::string objects = {};
  std::int64_t started = 0; ///< microseconds since 1970, as is `clock`
  std::int64_t clock = 0;
  int major_version = 0;
};

/// False only if the two are known to differ.
bool same_cluster(const server_identity& a, const server_identity& b);

/// What all connections to one database have seen of its server, so that none
/// uses another cluster, or an old primary that came back after a failover.
/// Thread-safe.
class known_server {
public:
  /// Shared by all users of that URL in this process, while there are any.
  static std::shared_ptr<known_server> of(const std::string& url);

  /// Accepts the server that was seen, its successor, or one on which a restore
  /// was declared since then. Otherwise returns what is wrong with it.
  std::string judge(const server_identity& found,
                    std::int64_t restore_declared_at = 0);
  /// Whether a connection of that timeline was left behind by a failover.
  bool overtaken(std::uint32_t timeline) const;
  /// The server that was accepted last; empty before the first.
  server_identity current() const;
  /// The result of the latest `judge`.
  std::string refusal() const;
  /// Whether it refused the same tables in a cluster made by `pg_upgrade`.
  bool was_upgraded() const;

  store::pooler_checks& pooler_checks() noexcept { return pooler_checks_; }

  /// The position in the URL's host list that is tried first.
  int preferred_host() const noexcept { return preferred_host_; }
  void prefer_host(int index) noexcept { preferred_host_ = index; }

private:
  mutable std::mutex mutex_;
  std::optional<server_identity> seen_;
  std::string refusal_;
  bool was_upgraded_ = false;
  store::pooler_checks pooler_checks_;
  std::atomic<int> preferred_host_{0};
};

} // namespace postrider::store
