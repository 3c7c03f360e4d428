#pragma once

#include "store/catalog/catalog_impl.hpp"

#include <cstdint>

namespace postrider::store {

/// Limits the settings of a tenant's endpoints, which nodes keep in memory, to
/// 10 KiB for each endpoint that it may have, and at least 100 MiB in all.
///
/// Call it after writing an endpoint whose size was `size_before`. Throws
/// `quota_reached` if that has grown, has over 1 KiB, and exceeds the limit.
void enforce_settings_quota(catalog& db, transaction& work,
                            std::int64_t endpoint, int size_before);

} // namespace postrider::store
