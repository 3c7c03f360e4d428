#pragma once

#include "cli/command.hpp"

namespace postrider::app {

/// `postrider apply`.
void add_apply(CLI::App& root, action& chosen);

} // namespace postrider::app
