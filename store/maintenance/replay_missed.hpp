#pragma once

#include "store/catalog/catalog_impl.hpp"

#include <cstdint>
#include <vector>

namespace postrider::store {

/// Makes an endpoint's missed deliveries due, in the order of `ids`. Those that
/// had ended get their full retry schedule. Returns how many were changed; the
/// others have changed since `moment` (microseconds since 1970), or their
/// endpoint is disabled or deleted. Needs the shared retention lock.
std::int64_t requeue_missed(transaction& work, std::int64_t endpoint,
                            const std::vector<std::int64_t>& ids,
                            std::int64_t moment);

} // namespace postrider::store
