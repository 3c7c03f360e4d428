#pragma once

#include <string_view>

namespace postrider::config {

/// The section on resources in docs/configuration.md.
std::string_view resources_manual();

} // namespace postrider::config
