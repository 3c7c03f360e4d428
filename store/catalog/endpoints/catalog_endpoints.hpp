#pragma once

#include "store/catalog/catalog_impl.hpp"
#include "store/catalog/endpoints/endpoints.hpp"
#include "store/catalog/endpoints/health_view.hpp"

#include <span>
#include <string_view>
#include <vector>

namespace postrider::store {

endpoint_row read_endpoint_row(const pqxx::row& row);

/// The endpoint with this key; nothing when there is none or it is deleted.
std::optional<endpoint_row> find_endpoint(transaction& work, const uuid& id);

/// Those with these internal keys, in ascending order.
std::vector<endpoint_row> find_endpoints(transaction& work,
                                         std::span<const std::int64_t> keys);

// The queries of endpoints.hpp inside a caller's transaction.
std::optional<endpoint_row> find_endpoint_by_uid(transaction& work,
                                                 const std::string& tenant,
                                                 const std::string& uid);
std::optional<endpoint_row>
create_endpoint(catalog& db, transaction& work, const std::string& tenant,
                const std::string& uid, const endpoint_fields& fields,
                const std::vector<signing_key>& keys,
                first_state state = first_state::enabled);
std::optional<endpoint_row>
change_endpoint(catalog& db, transaction& work, const uuid& id,
                const endpoint_fields& fields,
                std::optional<std::int64_t> expected);

/// What an operator does to the endpoint whose row has `key`; false when it is
/// deleted.
bool operate_endpoint(transaction& work, std::int64_t key, const uuid& id,
                      health_action what, const std::string& note);

/// Into the audit log, where anything differs.
void note_endpoint(transaction& work, const author& by, std::string_view action,
                   const std::optional<endpoint_row>& before,
                   const std::optional<endpoint_row>& after);

struct deleted_endpoint {
  uuid id;
  std::int64_t key = 0;
};
/// Marks those with these keys deleted, so that they get nothing new, and
/// gives those that were not.
std::vector<deleted_endpoint> mark_deleted(transaction& work,
                                           const pqxx::result& keys);
/// Cancels their open deliveries on record once that has committed; what a node
/// may have in flight is left to that node.
void cancel_open(session& link, std::span<const deleted_endpoint> of);
/// Completes `delete_when_drained` for up to 200 endpoints.
void delete_drained_endpoints(session& link);

} // namespace postrider::store
