#pragma once

#include "core/schema/pattern_automaton.hpp"
#include "core/schema/pattern_tree.hpp"

#include <vector>

namespace postrider {

/// Automata that all match exactly when `pattern`, a result of `parse_pattern`,
/// does. Throws `pattern_error` if one would exceed 150,000 transitions.
std::vector<pattern_automaton> build_automata(const pattern_node& pattern,
                                              pattern_budget& budget);

} // namespace postrider
