#pragma once

#include "api/common/object_reader.hpp"
#include "api/common/problem.hpp"
#include "core/http/address.hpp"
#include "store/catalog/endpoints/endpoints.hpp"

#include <optional>
#include <string_view>

namespace postrider::api {

/// Reads `auth` and `client_certificate`; `null` removes them.
void read_access(object_reader& body, const address_guard& guard,
                 endpoint_fields& fields, faults& found);

/// A signature must not stand under the prefix that is configured for ours.
void refuse_signature_under(std::string_view prefix,
                            const endpoint_fields& fields, faults& found);

/// Takes out of a patch what it gives back as it was shown, with its masks.
/// What is left is wrong: a value that is not shown can't be changed beside
/// them.
std::optional<problem> drop_masked(endpoint_fields& patch,
                                   const store::endpoint_row& shown);
/// Whether a patch has any masks.
bool has_masks(const endpoint_fields& patch);
/// A new endpoint has no value that a mask could stand for.
void refuse_masks(const endpoint_fields& fields, faults& found);

/// Refuses a signature in `Authorization` beside `auth`, except in the forms
/// that 0.2.0 accepted.
void check_authorization(const endpoint_fields& change,
                         const store::endpoint_row& current, faults& found);

/// Checks the token server if `auth` or the kind of target changes: Kafka's
/// against `guard.brokers`, and any other against `guard.allow`.
void check_token_url(const endpoint_fields& change,
                     const store::endpoint_row& current,
                     const address_guard& guard, faults& found);

} // namespace postrider::api
