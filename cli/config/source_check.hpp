#pragma once

#include "config/load.hpp"
#include "store/maintenance/inspection.hpp"

#include <vector>

namespace postrider::app {

/// Connects to each source, and looks up its tenant unless the file declares
/// it. Changes nothing.
std::vector<store::finding> check_sources(const config::reading& read);

} // namespace postrider::app
