#pragma once

#include "cli/command.hpp"

namespace postrider::app {

void add_endpoint_preview(CLI::App& endpoints, action& chosen);

} // namespace postrider::app
