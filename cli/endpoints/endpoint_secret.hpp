#pragma once

#include "cli/command.hpp"

namespace postrider::app {

/// `endpoints rotate-secret`.
void add_endpoint_secret(CLI::App& endpoints, action& chosen);

} // namespace postrider::app
