#pragma once

#include "core/condition/condition.hpp"
#include "core/endpoint_fields.hpp"
#include "core/http/receiver_auth.hpp"
#include "core/model.hpp"
#include "core/uuid.hpp"
#include "store/catalog/catalog.hpp"
#include "store/catalog/endpoints/health_view.hpp"
#include "store/catalog/history.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace postrider::store {

struct endpoint_row : endpoint_values {
  uuid id;
  std::string tenant;
  std::string uid;
  health_view health;
  auth_members auth;       ///< masked
  std::string certificate; ///< the chain; empty: none
  std::int64_t version = 0;
  time_ms created_at;
  time_ms updated_at;
  std::string metadata = "{}"; ///< a JSON object, for Svix clients
  bool auth_from_url = false;
  bool managed = false;        ///< by a configuration file
  std::string health_rules = {}; ///< see health_rules.hpp; may be empty
  std::string profile_fields = {}; ///< as in `endpoint_fields`
  std::string import_key = {};     ///< what it was imported as; may be empty
  std::optional<time_ms> draining_since = {}; ///< see `delete_when_drained`
  condition diagnosis = {};
};

/// Of a new endpoint.
enum class first_state : std::uint8_t { enabled, disabled };

/// Nothing when the tenant is unknown. `conflict` when `uid` is taken. The
/// secret (`keys`, newest first) is sealed at rest.
std::optional<endpoint_row>
create_endpoint(catalog& db, const std::string& tenant, const std::string& uid,
                const endpoint_fields& fields,
                const std::vector<signing_key>& keys,
                first_state state = first_state::enabled);
std::optional<endpoint_row> find_endpoint(catalog& db, const uuid& id);
/// By the caller's own id.
std::optional<endpoint_row> find_endpoint_by_uid(catalog& db,
                                                 const std::string& tenant,
                                                 const std::string& uid);
/// Newest first; the cursor is (version-free) `before` on the internal key.
struct endpoint_page {
  std::vector<endpoint_row> rows;
  std::int64_t next = 0; ///< 0: no more
};
/// With a `type` those that want its events.
endpoint_page list_endpoints(catalog& db,
                             const std::optional<std::string>& tenant,
                             const page& where,
                             std::optional<health_filter> health = {},
                             const std::optional<std::string>& type = {});
/// Oldest first, those whose key is above `after`.
endpoint_page list_oldest_endpoints(catalog& db, const std::string& tenant,
                                    std::int64_t after, int limit);
/// `expected` is the version of an If-Match. `conflict` when it differs, or
/// when the new `uid` is taken.
std::optional<endpoint_row>
change_endpoint(catalog& db, const uuid& id, const endpoint_fields& fields,
                std::optional<std::int64_t> expected);
/// Marks it deleted and cancels its open deliveries in chunks, each on
/// record; what a node may have in flight is left to that node. False when
/// there is none; `conflict` when it has another version than `expected`.
/// (H-01)
bool delete_endpoint(catalog& db, const uuid& id,
                     std::optional<std::int64_t> expected = {});

/// Routes no more events to it, and has a node delete it once its deliveries
/// have finished. Nothing when there is no such endpoint.
std::optional<endpoint_row> delete_when_drained(catalog& db, const uuid& id);

/// What an operator does. Nothing when there is no such endpoint; `conflict`
/// when `expected` is another version than the present one.
std::optional<endpoint_row>
operate_endpoint(catalog& db, const uuid& id, health_action what,
                 const std::string& note, std::optional<std::int64_t> expected);
/// What it takes to send to an endpoint, and a delivery's number that nobody
/// else gets; nothing when there is no such endpoint.
struct sample_target {
  endpoint_ptr to;
  std::int64_t number = 0;
  std::int64_t sequence_offset = 0;
};
std::optional<sample_target> find_sample_target(catalog& db, const uuid& id);
/// What waits there; nothing when there is no such endpoint.
std::optional<open_row> count_open(catalog& db, const uuid& id);

} // namespace postrider::store
