#pragma once

#include "cli/options.hpp"
#include "core/json/json_writer.hpp"

#include <functional>
#include <vector>

namespace postrider::app {

/// Adds a field to a request body, if its option was given.
using field_writer = std::function<void(api::json_writer&)>;

/// Adds an option for each row of the endpoint field table. When `creating`,
/// the URL is a required positional argument.
std::vector<field_writer> add_field_options(CLI::App& command, bool creating);

} // namespace postrider::app
