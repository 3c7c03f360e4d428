#pragma once

#include <filesystem>
#include <string>

namespace postrider::app {

/// Writes a secret and a line's end to a file that this account alone can
/// read. What has the name is complete. Throws `std::runtime_error`.
void write_secret_file(const std::filesystem::path& name,
                       const std::string& secret);

} // namespace postrider::app
