#pragma once

#include <chrono>

namespace postrider::store {

class session;

/// Does one step of maintaining the index of past days (day_index.sql and
/// day_traits.sql in store/schema/history), and returns the time until the
/// next. That is `every` once the index is up to date. Throws `error`.
std::chrono::milliseconds index_days(session& link,
                                     std::chrono::milliseconds every);

} // namespace postrider::store
