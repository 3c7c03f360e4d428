#pragma once

#include "cli/command.hpp"

#include <string>
#include <vector>

namespace postrider::app {

/// `event-types check`: holds a payload against a schema, as a node would.
void add_event_type_check(CLI::App& noun, action& chosen);

/// The text of `FILE`, `@FILE`, `-` or an inline JSON value. Throws a usage
/// `failure` that names `option` if it is not JSON.
std::string json_document(const std::string& option,
                          const std::string& argument);

/// `--unchecked KEYWORD,…`.
void add_unchecked_option(CLI::App& command, std::vector<std::string>& into);

} // namespace postrider::app
