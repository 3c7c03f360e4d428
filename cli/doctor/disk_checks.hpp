#pragma once

#include "cli/doctor/check.hpp"
#include "core/retention.hpp"

#include <string>

namespace postrider::app {

/// The lag of maintenance, the size and growth of the database, and what keeps
/// old data.
check_results check_disk(const std::string& url, const retention_rules& kept);

} // namespace postrider::app
