#pragma once

#include "api/common/object_reader.hpp"
#include "core/batch_limits.hpp"

#include <string>

namespace postrider::api {

/// Reads an endpoint's `batch` and returns it as stored. Absent members keep
/// their value in `limits`; null members get their default.
std::string read_batch_limits(const json_value& value, batch_limits limits,
                              faults& found);

/// Records an error if an endpoint with a `batch` cannot send batches.
void check_batching(const std::string& batch, const std::string& url,
                    const std::string& format, faults& found);

} // namespace postrider::api
