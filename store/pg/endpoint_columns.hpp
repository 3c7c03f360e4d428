#pragma once

#include "core/endpoint_fields.hpp"

#include <functional>
#include <string>
#include <string_view>

namespace postrider::store {

/// The select list for the scalar fields of `postrider.endpoint e`, as text.
/// The column `left_out` is null in it.
std::string endpoint_columns(std::string_view left_out = {});

/// Parses that list. `text_at(i)` returns its i-th column, empty for null.
void read_endpoint_columns(endpoint_values& out,
                           const std::function<std::string_view(int)>& text_at);

} // namespace postrider::store
