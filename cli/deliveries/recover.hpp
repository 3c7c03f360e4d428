#pragma once

#include "cli/command.hpp"

namespace postrider::app {

/// Adds `recover` below `endpoints`.
void add_recover(CLI::App& endpoints, action& chosen);

} // namespace postrider::app
