#pragma once

#include "store/maintenance/purge_table.hpp"

// The purges of what endpoints leave behind, which must check more than an age.
namespace postrider::store {

/// Deletes the rows of deleted endpoints, and by cascade their secrets and
/// URLs. Keeps one that a delivery, attempt or operation refers to, that was
/// imported for a tenant which still exists, or that has the highest version.
purged_chunk purge_deleted_endpoints(transaction& work,
                                     const purge_range& range);

/// Deletes the counters and floors of the scopes in `retired_scope`, unless an
/// endpoint still has the scope.
purged_chunk purge_retired_streams(transaction& work, const purge_range& range);

} // namespace postrider::store
