#pragma once

#include "cli/command.hpp"

#include <CLI/CLI.hpp>

namespace postrider::app {

/// Adds `list` and `search` to the command `events`.
void add_event_lists(CLI::App& events, action& chosen);

} // namespace postrider::app
