#pragma once

#include "cli/doctor/check.hpp"
#include "core/retention.hpp"

#include <string>

namespace postrider::app {

/// Reach, version, clock, settings, rights, schema, partitions of the database,
/// and whether what is past its time is dropped. What needs an earlier one that
/// failed is left out.
check_results check_database(const std::string& url,
                             const retention_rules& kept);

/// Whether the master keys open what is sealed, and whether one of them is not
/// needed any more.
check_result check_master_keys(const std::string& url, const std::string& keys);

} // namespace postrider::app
