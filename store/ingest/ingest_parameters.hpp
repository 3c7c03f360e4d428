#pragma once

#include "core/model.hpp"
#include "store/pg/pg_params.hpp"

#include <span>

namespace postrider::store {

/// What `postrider.ingest` takes for a batch: an array for each column, in the
/// order of its parameters.
pg::params ingest_parameters(std::span<const new_event> batch);

/// Appends `deliver_ats` and `expires_ats`, for `postrider.ingest_scheduled`.
void add_schedule_parameters(pg::params& to, std::span<const new_event> batch);

/// Appends `endpoint_ids` and `immediates`, for `postrider.ingest_directed`.
void add_routing_parameters(pg::params& to, std::span<const new_event> batch);

} // namespace postrider::store
