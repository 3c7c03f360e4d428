#pragma once

#include "store/catalog/declared/declarations.hpp"
#include "store/catalog/declared/stored_secrets.hpp"

#include <vector>

namespace postrider::store {

struct endpoint_difference {
  endpoint_fields patch; ///< only the fields that differ
  std::vector<field_change> fields;
};

/// Compares all of `wanted` with what is stored, including credentials.
endpoint_difference compare_endpoint(const endpoint_row& stored,
                                     const stored_secrets& secrets,
                                     const endpoint_fields& wanted);

} // namespace postrider::store
