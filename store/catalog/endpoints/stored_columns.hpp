#pragma once

#include "store/catalog/endpoints/endpoint_access.hpp"

#include <map>

namespace postrider::store {

/// Texts by the name of a column of `postrider.endpoint`; nothing is null.
using column_values = std::map<std::string_view, std::optional<std::string>>;

/// The columns for the fields that are set. Encrypts their secret parts at
/// `at`.
column_values stored_columns(const sealing_place& at, endpoint_fields fields);

/// `null`, or the placeholder of `value`, which is added to `parameters`.
std::string bind_column(const std::optional<std::string>& value,
                        std::vector<std::string>& parameters);

} // namespace postrider::store
