#pragma once

#include "core/condition/condition.hpp"
#include "store/catalog/catalog.hpp"
#include "store/catalog/history.hpp"
#include "store/error.hpp"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace postrider::store {

struct webhook_source_row {
  /// The ids that a tenant's own API keys can use up, deleted ones included.
  static constexpr int max_per_tenant = 1'000;

  std::string id;
  std::string tenant;
  std::string settings; ///< a JSON object with at least `provider`
  /// Set while the replaced secret is still accepted.
  std::optional<time_ms> previous_until;
  bool managed = false;
  time_ms created_at;
  time_ms updated_at;
  condition diagnosis = {};
};

struct webhook_source_definition {
  std::string id;
  std::string tenant;
  std::string settings;
  std::optional<std::string> secret; ///< one line; absent: keep the current one
  /// How long the replaced secret is accepted; by default 24 hours. Without a
  /// new secret, it can only shorten that time.
  std::optional<std::chrono::seconds> grace;
};

/// A definition that the stored state does not allow. The message starts with
/// the field's name.
class webhook_source_conflict : public error {
public:
  enum class cause : std::uint8_t { unknown_tenant, id_taken, secret_required };

  webhook_source_conflict(cause reason, const std::string& message)
      : error{kind::conflict, message}, why{reason} {}

  cause why;
};

struct stored_webhook_source {
  webhook_source_row row;
  bool is_new = false;
};

/// Creates or replaces a source. Throws `webhook_source_conflict`,
/// `quota_reached` and `older_node_running`.
stored_webhook_source
put_webhook_source(catalog& db, const webhook_source_definition& wanted);

/// With `tenant`, these three see only that tenant's sources.
std::optional<webhook_source_row>
find_webhook_source(catalog& db, const std::string& id,
                    const std::optional<std::string>& tenant);
/// Up to `limit` sources whose id sorts after `after`.
std::vector<webhook_source_row>
list_webhook_sources(catalog& db, const std::optional<std::string>& tenant,
                     const std::string& after, int limit);
bool delete_webhook_source(catalog& db, const std::string& id,
                           const std::optional<std::string>& tenant);

/// A source as a node needs it to verify requests.
struct webhook_source_change {
  std::string id;
  std::int64_t version = 0;
  bool is_deleted = false;
  std::string tenant;
  std::string settings;
  std::string secret; ///< empty if no master key decrypts it
  std::string previous_secret;
  std::chrono::milliseconds previous_left{0};
};

struct webhook_source_changes {
  /// `rows` has every source, and so replaces what the caller knows.
  bool is_complete = false;
  std::vector<webhook_source_change> rows; ///< by version
  bool allows_gzip = false; ///< no running node would misread such an event
};

/// What changed after `version`. Complete if that is 0, or newer than the
/// database, as after a restore.
webhook_source_changes read_webhook_sources(catalog& db, std::int64_t version);

} // namespace postrider::store
