#pragma once

#include <cstddef>

namespace postrider::api {

/// Per request. Other endpoint changes wait for its transaction, and each item
/// is a subtransaction, of which PostgreSQL tracks 64 cheaply.
inline constexpr std::size_t max_import_items = 50;

} // namespace postrider::api
