#pragma once

#include "core/json/json_writer.hpp"
#include "store/catalog/endpoints/endpoints.hpp"

namespace postrider::api {

/// Writes the fields `lag_seconds`, `limited_by` and `remedy`.
void write_lag(json_writer& out, const store::endpoint_row& of,
               const store::open_row& backlog);

} // namespace postrider::api
