#pragma once

#include "store/catalog/problems/problem_rows.hpp"

#include <cstdint>
#include <span>
#include <vector>

// These gather the facts for core/condition/diagnosis, and return what is or
// was a problem. They write nothing. Call `walk_only` first.
namespace postrider::store {

std::vector<diagnosed> examine_endpoints(transaction& work,
                                         std::span<const std::int64_t> keys);

/// Up to 10,000 outbox sources, and the webhook sources that have a problem or
/// one of the latest 2,000 rejection records.
std::vector<diagnosed> examine_sources(transaction& work);

} // namespace postrider::store
