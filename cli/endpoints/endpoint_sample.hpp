#pragma once

#include "cli/command.hpp"

namespace postrider::app {

/// Adds `test` and `stats` to `endpoints`.
void add_endpoint_sample(CLI::App& endpoints, action& chosen);

} // namespace postrider::app
