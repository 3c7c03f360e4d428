#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace postrider::config {

struct toml_limits {
  /// Of a value: the parts of its table header and keys, and arrays around it.
  std::size_t depth = 256;
  /// Of that header and those keys together.
  std::size_t path_bytes = 4'096;
};

struct toml_excess {
  std::size_t line = 0;
  std::string what;
};

/// Finds the first place where `text` exceeds a limit, in one pass. The TOML
/// parser recurses once for each part of a dotted key, without a limit, so it
/// must see only text that passed. Syntax errors are left to it.
std::optional<toml_excess> find_excess(std::string_view text,
                                       const toml_limits& limits = {});

} // namespace postrider::config
