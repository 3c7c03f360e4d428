#pragma once

#include "store/catalog/tenants/quota.hpp"
#include "store/database.hpp"
#include "store/secrets/sealing.hpp"

#include <cstdint>
#include <memory>
#include <string_view>

namespace postrider::store {

/// A page by key: rows with an id below `before` (0: from the newest).
struct page {
  std::int64_t before = 0;
  int limit = 50;
};

struct author;

/// The connection, master keys, audit author and quota of the API's queries,
/// which are functions in the subject headers of this folder. They throw
/// `error`, and the next one reconnects. Not thread-safe.
class catalog {
public:
  explicit catalog(database where);
  ~catalog();

  /// Whose the changes from now on are. Each is written into the audit log, in
  /// its own transaction.
  void act_as(author by);
  /// What new endpoints and keys are held to; more are `quota_reached`.
  void hold_to(const tenant_quota& quota);

  /// Secrets are sealed with these, as they are at the time of each.
  void use_secret_keys(secret_keys_ptr keys);
  /// The same with master keys that stay, 32 bytes each.
  void use_secret_key(std::string_view keys);

  /// Ids and versions that were read under another value mean nothing here.
  std::uint64_t history_generation() const;

  /// For the query functions; see catalog_impl.hpp.
  class impl;
  impl& state() { return *impl_; }

private:
  std::unique_ptr<impl> impl_;
};

} // namespace postrider::store
