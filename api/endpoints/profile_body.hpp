#pragma once

#include "api/endpoints/named_policies.hpp"
#include "core/json/faults.hpp"
#include "core/json/json_text.hpp"

namespace postrider::api {

/// Reads the fields of a declared profile by the rules for a new endpoint.
/// Rejects those that identify an endpoint, and URLs, secrets and credentials.
endpoint_fields read_profile(const json_value& object,
                             const named_policies& policies, faults& found);

} // namespace postrider::api
