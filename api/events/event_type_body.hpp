#pragma once

#include "core/json/faults.hpp"
#include "core/json/json_text.hpp"
#include "store/catalog/event_types.hpp"

namespace postrider::api {

/// Reads what `PUT /v1/event-types/{id}` gives; what is wrong goes to `found`.
/// Makes the rules of the schema, and holds the sample against them.
store::event_type_fields read_event_type(const json_value& body, faults& found);

} // namespace postrider::api
