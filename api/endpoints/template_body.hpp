#pragma once

#include "api/common/object_reader.hpp"
#include "core/endpoint_fields.hpp"

#include <optional>
#include <string>

namespace postrider::api {

/// Reads the field `template`, an object or its JSON text, into the text to
/// store.
std::optional<std::string> read_template(object_reader& body, faults& found);

/// Checks `method` and `template` against the other fields that the endpoint
/// would have. `current` holds the defaults for a new one.
void check_request_shape(const endpoint_fields& change,
                         const endpoint_values& current, faults& found);

} // namespace postrider::api
