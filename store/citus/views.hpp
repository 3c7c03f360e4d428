#pragma once

#include "store/migrations.hpp"

#include <span>
#include <string>
#include <vector>

namespace postrider::store::citus {

/// The Citus form of each view whose latest `create or replace view` in
/// `applied` has markers. PostgreSQL keeps the comments in a function but not
/// in a view, so these cannot be derived from the database.
std::vector<std::string> marked_views(std::span<const migration> applied);

} // namespace postrider::store::citus
