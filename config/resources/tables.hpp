#pragma once

#include "config/document.hpp"

#include <toml++/toml.h>

namespace postrider::config {

/// Moves the resource tables out of `root` into `into.resources`, which leaves
/// the node's settings. Errors go to `into.faults`.
void extract_resources(toml::table& root, document& into);

} // namespace postrider::config
