#pragma once

#include "targets/consumer.hpp"

namespace postrider::targets::kafka {

/// The most records that one `receive` returns.
inline constexpr std::size_t max_received = 8000;

std::unique_ptr<consumer> open_consumer(const consumer_settings& settings);

} // namespace postrider::targets::kafka
