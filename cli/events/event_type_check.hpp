#pragma once

#include "cli/command.hpp"

#include <string>
#include <vector>

namespace postrider::app {

/// `event-types check`: holds a payload against a schema, as a node would.
void add_event_type_check(CLI::App& noun, action& chosen);

/// `--unchecked KEYWORD,…`.
void add_unchecked_option(CLI::App& command, std::vector<std::string>& into);

} // namespace postrider::app
