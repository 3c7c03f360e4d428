#pragma once

#include "core/endpoint_fields.hpp"

#include <string_view>

namespace postrider {

/// Fills the unset fields with the values of `fields.profile`, if it is set.
void apply_profile(endpoint_fields& fields);

/// The same for an update of an endpoint that has `profile` and `ordering`. An
/// unchanged profile is not applied again.
void apply_profile(endpoint_fields& change, std::string_view profile,
                   std::string_view ordering);

} // namespace postrider
