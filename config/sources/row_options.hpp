#pragma once

#include "config/sources/presets.hpp"
#include "config/sources/source_fields.hpp"

namespace postrider::config {

/// Reads the keys that select a table's rows and turn them into events.
/// `source` already has its kind, mode, columns and the preset's defaults.
void read_row_options(source_fields& fields, const source_preset& preset,
                      source_settings& source);

} // namespace postrider::config
