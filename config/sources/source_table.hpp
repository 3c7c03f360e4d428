#pragma once

#include "config/resources/resource.hpp"
#include "core/source_settings.hpp"

#include <vector>

namespace postrider::config {

/// Validates one `[[source]]` whose references are resolved, and applies its
/// preset and defaults. Adds errors and warnings to `found`; none has the URL.
source_settings read_source_table(const resource& table,
                                  std::vector<fault>& found);

} // namespace postrider::config
