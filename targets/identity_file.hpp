#pragma once

#include "core/text/input_file.hpp"

#include <filesystem>
#include <string>

namespace postrider::targets {

/// The trimmed lines of a file of a `node_identity`, without the last line
/// feed. Throws `input_error`, whose text tenants may see: it names the file by
/// its configuration `key`.
inline std::string read_identity_file(const std::string& key,
                                      const std::string& path) {
  constexpr std::size_t max_size = std::size_t{256} << 10;
  try {
    // Opening a pipe would block the I/O loop.
    if (std::error_code error; !std::filesystem::is_regular_file(path, error))
      throw input_error{error ? error.message() : "not a regular file"};
    auto text = normalize_lines(input_file{path}.read_text(max_size));
    if (text.empty())
      throw input_error{"it is empty"};
    text.pop_back();
    return text;
  } catch (const input_error& error) {
    throw input_error{"cannot read the grant's " + key + ": " + error.what()};
  }
}

/// The same for a token, which may be in quotes, as `jq` prints it.
inline std::string read_identity_token(const std::string& key,
                                       const std::string& path) {
  auto text = read_identity_file(key, path);
  if (text.find_first_of(" \t\n") != std::string::npos)
    throw input_error{"the grant's " + key
                      + " must contain only the token, on one line"};
  if (text.size() > 2 && text.front() == text.back()
      && (text.front() == '"' || text.front() == '\''))
    return text.substr(1, text.size() - 2);
  return text;
}

} // namespace postrider::targets
