#pragma once

#include "core/template/evaluator.hpp"

namespace postrider::templates {

/// The event's payload with these fields replaced or added at the end of their
/// object. Every other byte stays. Errors go to `values`.
std::string set_fields(const event_content& event,
                       const std::vector<assignment>& fields,
                       evaluator& values);

} // namespace postrider::templates
