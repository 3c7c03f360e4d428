#pragma once

#include "cli/command.hpp"

namespace postrider::app {

/// Adds `put` and `rejections` to the `sources` command.
void add_webhook_source_commands(CLI::App& sources, action& chosen);

} // namespace postrider::app
