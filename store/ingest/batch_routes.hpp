#pragma once

#include "core/model.hpp"
#include "store/ingest/route_cache.hpp"
#include "store/pg/pg.hpp"

#include <span>

namespace postrider::store {

/// Appends the parameters of `postrider.complete_routes`, from `version` on.
/// It first brings the cache up to date and loads routes that are missing.
/// Throws `error`.
void add_cached_routes(pg::params& to, std::span<const new_event> batch,
                       route_cache& cache, pg::connection& link);

/// The same parameters, for a batch that the database is to route.
void add_no_routes(pg::params& to);

} // namespace postrider::store
