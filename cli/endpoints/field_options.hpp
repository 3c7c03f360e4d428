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

/// Writes an object in which `NAME=VALUE` sets a member and `NAME` removes it.
void write_member_options(api::json_writer& out, std::string_view field,
                          const std::vector<std::string>& members);

/// The content of a file with a secret. Throws `failure`, naming the option.
std::string read_option_file(const std::string& option,
                             const std::string& name);

/// Adds the JSON of `--auth-file`, if that was given, to an object.
std::string with_auth_file(std::string object, const std::string& file);

} // namespace postrider::app
