#pragma once

#include "core/model.hpp"
#include "store/pg/pg_params.hpp"

#include <span>

namespace postrider::store {

/// The first parameters of `postrider.ingest_events`, up to `original_types`.
/// `ingest_one` and `ingest_rows` start with the same.
pg::params ingest_parameters(std::span<const new_event> batch,
                             bool tell = false);

/// Appends `deliver_ats`, `expires_ats`, `endpoint_ids`, `immediates` and
/// `payload_lifetimes`.
void add_delivery_options(pg::params& to, std::span<const new_event> batch);

} // namespace postrider::store
