#pragma once

#include "core/source_settings.hpp"

#include <array>
#include <string_view>

namespace postrider::config {

/// The first is the default.
inline constexpr std::array<std::string_view, 3> source_preset_names{
    "debezium", "relay", "messages"};

/// The columns of a known outbox layout. `order` is left empty, since it
/// follows from `occurred_at` and `id`.
source_columns preset_columns(std::string_view preset);

} // namespace postrider::config
