#pragma once

#include "core/schema/pattern_tree.hpp"

#include <optional>
#include <string>

namespace postrider {

/// The pattern as text that means the same to RE2 and to PostgreSQL (under
/// collation "C"). Nothing if it has lookaround or Unicode properties, or if
/// PostgreSQL would be slow to compile it; such a pattern needs automata.
std::optional<std::string> portable_pattern(const pattern_node& pattern);

} // namespace postrider
