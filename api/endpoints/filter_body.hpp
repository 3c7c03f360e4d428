#pragma once

#include "api/common/object_reader.hpp"
#include "core/filter/filter.hpp"

#include <optional>

namespace postrider::api {

/// Reads the member `filter`: an event pattern, or a string that holds one.
/// Nothing if it is absent or invalid.
std::optional<filter::compiled> read_filter(object_reader& body, faults& found);

} // namespace postrider::api
