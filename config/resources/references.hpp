#pragma once

#include "config/environment.hpp"
#include "config/resources/resource.hpp"

#include <vector>

namespace postrider::config {

/// Replaces each `KEY_file` and `KEY_env` by `KEY` with the content of that
/// file or variable, and the JSON text in an event type's `schema` and `sample`
/// by its value. Files are limited to 64 KiB, those two to 1 MiB. Returns
/// errors and warnings.
std::vector<fault> resolve_references(resource& in,
                                      const environment& variables);

} // namespace postrider::config
