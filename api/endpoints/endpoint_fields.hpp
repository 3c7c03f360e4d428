#pragma once

#include "api/common/object_reader.hpp"
#include "api/endpoints/named_policies.hpp"
#include "core/endpoint_fields.hpp"
#include "core/http/address.hpp"

namespace postrider::api {

/// Reads the members that a new endpoint and a patch have in common, but for
/// `headers`. Absent and `null` ones stay unset, except a null `profile`.
endpoint_fields read_given_fields(object_reader& body,
                                  const address_guard& guard, faults& found,
                                  const named_policies& policies = {});

} // namespace postrider::api
