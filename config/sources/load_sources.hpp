#pragma once

#include "config/load.hpp"

#include <cstddef>

namespace postrider::config {

/// Each source costs its owner a thread and a connection or two.
inline constexpr std::size_t max_sources = 32;

/// Opens the secrets of `read.source_tables` and validates the tables. Fills
/// `read.whole.sources`, and adds errors and warnings to `read`.
void load_sources(reading& read, const environment& variables);

} // namespace postrider::config
