#pragma once

#include "core/uuid.hpp"
#include "store/catalog/catalog.hpp"
#include "store/catalog/history.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace postrider::store {

/// Who changes something, and from where.
struct author {
  std::optional<uuid> key;           ///< of the API
  std::string what = "command_line"; ///< without one; or `configuration`
  std::string name;                  ///< of an account; a key has its own
  std::string address;
  std::string request; ///< its id
  /// Whose things alone it may change, and see the secrets of; nothing: all.
  std::optional<std::string> tenant = {};
  bool may_change_brokers = true;
  /// The portal link, if the request came with a portal token.
  std::optional<uuid> portal_link = {};
};

struct audit_row {
  std::int64_t id = 0;
  time_ms at;
  std::string actor; ///< a key's public id, `configuration`, `command_line`
  std::string name;
  std::string address;
  std::string request;
  std::string action; ///< such as `endpoint.changed`
  std::string object; ///< its public id
  std::string tenant; ///< empty: of none
  std::string before; ///< JSON of what differs, without secrets; or empty
  std::string after;
};

/// Which entries: all that is set has to hold.
struct audit_filter {
  std::optional<std::string> actor;
  std::optional<std::string> action;
  std::optional<std::string> object;
  std::optional<std::string> tenant;
  std::optional<time_ms> since; ///< at or after
  std::optional<time_ms> until; ///< before
};

/// Where an entry stands among all, newest first: a total order.
struct audit_key {
  std::int64_t at = 0; ///< microseconds since 1970
  std::int64_t id = 0;
};

struct audit_page {
  std::vector<audit_row> rows;
  std::optional<audit_key> next; ///< nothing: no more
};

/// Notes in the audit log what was done to something that is in no database.
/// `after` is a JSON object.
void record_audit(catalog& db, std::string_view action,
                  const std::string& object, const std::string& after);
audit_page list_audit_log(catalog& db, const audit_filter& filter,
                          const std::optional<audit_key>& before, int limit);

} // namespace postrider::store
