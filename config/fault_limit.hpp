#pragma once

#include "config/fault.hpp"

#include <vector>

namespace postrider::config {

/// Keeps the first 50 and a note that there are more, and shortens each message
/// to about 1,000 bytes.
void limit_faults(std::vector<fault>& found);

} // namespace postrider::config
