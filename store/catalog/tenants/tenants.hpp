#pragma once

#include "core/limits/daily_intake.hpp"
#include "store/catalog/catalog.hpp"
#include "store/catalog/history.hpp"
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace postrider::store {

/// The tenant of operational events. The migrations make it; it stays.
inline constexpr const char* operators_tenant = "postrider";

/// What a tenant may use of one node; nothing: as the node's configuration
/// says.
struct tenant_limits {
  std::optional<int> max_in_flight;
  std::optional<double> rate;              ///< attempts a second
  std::optional<double> ingest_rate;       ///< events a second that it may send
  std::optional<std::int64_t> daily_bytes; ///< of payload that it may send
  std::optional<int> monthly_events = {};  ///< nothing: unlimited

  friend bool operator==(const tenant_limits&, const tenant_limits&) = default;
};

struct tenant_row {
  std::string id;
  std::string name;
  time_ms created_at;
  tenant_limits limits;
  std::int64_t version = 1; ///< rises with each change
  time_ms updated_at = {};
  std::string metadata = "{}"; ///< a JSON object, for Svix clients
  bool managed = false;        ///< by a configuration file
  std::string svix_id = {};    ///< if it was imported from Svix
  /// Set once a Svix client has changed the uid; empty if it removed it.
  std::optional<std::string> svix_uid = {};
  std::vector<std::string> contacts = {}; ///< e-mail addresses
  std::optional<std::chrono::seconds> payload_lifetime = {};
};

/// E-mail addresses to store; nothing keeps those that the tenant has.
using contacts_change = std::optional<std::vector<std::string>>;

/// Nothing keeps the tenant's; an inner nothing restores the configuration's.
using lifetime_change = std::optional<std::optional<std::chrono::seconds>>;

/// A change of a tenant: what is absent stays, and 0 is the configuration's.
struct tenant_change {
  std::optional<std::string> name;
  std::optional<int> max_in_flight;
  std::optional<double> rate;
  std::optional<double> ingest_rate;
  std::optional<std::int64_t> daily_bytes;
  std::optional<std::string> metadata = {};
  std::optional<std::string> svix_uid = {}; ///< `conflict` if it is taken
  std::optional<int> monthly_events = {};
  contacts_change contacts = {};
  lifetime_change payload_lifetime = {};
};

/// The order of a list of tenants, and which ones it leaves out.
struct tenant_listing {
  bool descending = false;
  bool skip_without_endpoints = false;
  bool skip_all_disabled = false;
  /// Skips those whose endpoints all have URLs that start with this.
  std::optional<std::string> skip_all_under = {};
};

enum class removal { removed, not_found, in_use, reserved };

/// True when the tenant was made, false when it was there and was changed.
/// In these three `expected` is the version of an If-Match, and `conflict`
/// is thrown when the tenant has another one.
bool put_tenant(catalog& db, const std::string& id, const std::string& name,
                const tenant_limits& limits = {},
                std::optional<std::int64_t> expected = {},
                const contacts_change& contacts = {},
                const lifetime_change& lifetime = {});
/// False when it was there, and is as it was.
bool add_tenant(catalog& db, const std::string& id, const std::string& name,
                const tenant_limits& limits = {},
                const std::string& metadata = "{}");
/// Nothing when there is none.
std::optional<tenant_row>
change_tenant(catalog& db, const std::string& id, const tenant_change& to,
              std::optional<std::int64_t> expected = {});
std::optional<tenant_row> find_tenant(catalog& db, const std::string& id);
struct own_limits {
  std::unordered_map<std::string, double> ingest_rates;
  std::unordered_map<std::string, std::int64_t> daily_bytes;
  /// Today's bytes of the tenants that took over a deleted tenant's id today.
  daily_intake::counts recreated;
  daily_intake::counts monthly_events;
  daily_intake::totals events_this_month;
  daily_intake::totals bytes_today; ///< of all tenants; only on request
};
/// What the tenants may send that have a limit of their own.
own_limits read_intake_limits(catalog& db, bool with_daily_usage = false);
/// Adds the bytes that each tenant has sent to this node to those of the
/// present day, and tells what all nodes together have.
daily_intake::totals add_daily_bytes(catalog& db,
                                     const daily_intake::counts& fresh);
/// The same for the events of the present month.
daily_intake::totals add_monthly_events(catalog& db,
                                        const daily_intake::counts& fresh);
/// By id, those behind `after`; one more than `limit` where there are more.
std::vector<tenant_row> list_tenants(catalog& db, const std::string& after,
                                     int limit, const tenant_listing& how = {});
/// `in_use` while it has endpoints, if they are not to go with it as by
/// `delete_endpoint`. What was sent stays on record. The operators' one is
/// `reserved`. (H-05)
removal delete_tenant(catalog& db, const std::string& id,
                      bool with_endpoints = false,
                      std::optional<std::int64_t> expected = {});

} // namespace postrider::store
