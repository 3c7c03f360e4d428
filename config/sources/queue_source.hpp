#pragma once

#include "config/resources/resource.hpp"
#include "core/source_settings.hpp"

#include <optional>
#include <vector>

namespace postrider::config {

/// Nothing unless the `[[source]]` is of a broker's kind. Adds its errors to
/// `found`. Credentials in the URL move to `queue.auth`.
std::optional<source_settings> read_queue_source(const resource& table,
                                                 std::vector<fault>& found);

} // namespace postrider::config
