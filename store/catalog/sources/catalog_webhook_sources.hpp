#pragma once

#include "store/catalog/catalog_impl.hpp"
#include "store/catalog/sources/webhook_sources.hpp"

#include <optional>
#include <string>

// The same queries inside the caller's transaction.
namespace postrider::store {

/// Held by every change, and to be taken before any source's row is locked.
inline constexpr const char* lock_webhook_sources_sql =
    "select pg_advisory_xact_lock(7305452060)";

struct webhook_source_write {
  std::optional<webhook_source_row> before;
  webhook_source_row after;
  bool has_new_secret = false;
};

/// Writes only if something differs.
webhook_source_write
put_webhook_source(catalog& db, transaction& work,
                   const webhook_source_definition& wanted);

/// Deletes the sources with this id, of this tenant, or both.
bool delete_webhook_sources(catalog& db, transaction& work,
                            const std::optional<std::string>& id,
                            const std::optional<std::string>& tenant);

} // namespace postrider::store
