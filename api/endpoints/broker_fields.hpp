#pragma once

#include "api/common/object_reader.hpp"
#include "core/endpoint_fields.hpp"

#include <optional>
#include <string>

namespace postrider::api {

/// The field `target` in its stored form. Empty for an empty object.
std::optional<std::string> read_target(object_reader& body, std::size_t longest,
                                       faults& found);

/// Checks that an endpoint's `url`, `target` and `auth` fit each other. Each
/// is valid by itself.
void check_destination(const std::string& url, const std::string& target,
                       const auth_members& auth, faults& found);

/// Fills in the defaults in which a new broker endpoint differs.
void apply_broker_defaults(endpoint_fields& fields);

} // namespace postrider::api
