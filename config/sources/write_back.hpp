#pragma once

#include "config/sources/source_fields.hpp"
#include "core/source_settings.hpp"

namespace postrider::config {

/// Reads `mark_when` and `retain` into a source that has its kind, mode and
/// columns.
void read_write_back(source_fields& fields, source_settings& source);

} // namespace postrider::config
