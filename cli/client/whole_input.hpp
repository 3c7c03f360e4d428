#pragma once

#include "core/text/input_file.hpp"

#include <cstddef>
#include <string>

namespace postrider::app {

/// Per file or NDJSON line. Fits the largest payload (64 MiB) in base64.
inline constexpr std::size_t max_input_size = std::size_t{96} << 20U;

/// Opens a file, or standard input for `-`, which only one option may use.
/// These functions throw a usage `failure` that names `option`.
input_file open_input(const std::string& option, const std::string& file);

/// The text of a file as UTF-8 without a byte order mark.
std::string whole_input(const std::string& option, const std::string& file);

/// The exact bytes of a file.
std::string binary_input(const std::string& option, const std::string& file);

/// The exact bytes of `--data`: a literal, `@FILE` or `-`.
std::string binary_data(const std::string& argument);

/// The same as text, which must be JSON; `advice` ends the error message.
std::string json_data(const std::string& argument,
                      const std::string& advice = {});

/// The same for another option.
std::string json_option(const std::string& option, const std::string& argument,
                        const std::string& advice = {});

} // namespace postrider::app
