#pragma once

#include "api/common/problem.hpp"
#include "core/json/faults.hpp"
#include "core/json/json_text.hpp"
#include "store/catalog/events/event_types.hpp"

namespace postrider::api {

/// Reads what `PUT /v1/event-types/{id}` gives; what is wrong goes to `found`.
/// Makes the rules of the schema, and holds the sample against them. The body
/// may repeat `name`, as a fetched type does.
store::event_type_fields read_event_type(const json_value& body, faults& found,
                                         std::vector<fault>* warnings = nullptr,
                                         std::string_view name = {});

/// Why `store::put_event_type` returned no row.
problem event_type_refusal(const store::event_type_change& change);

} // namespace postrider::api
