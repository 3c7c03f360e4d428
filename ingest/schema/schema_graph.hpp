#pragma once

#include "ingest/schema/schema_report.hpp"

#include <deque>
#include <string>
#include <string_view>
#include <vector>

namespace postrider::api {

/// One check of core/schema/payload_checks.hpp. Its argument is `before`, the
/// rules separated by commas, then `after`.
struct schema_check {
  std::string_view what;
  std::string at;
  std::string detail;
  std::string before;
  std::vector<std::size_t> rules = {};
  std::string_view after = {};
};

/// A compiled schema before it is written as text.
struct schema_graph {
  /// The table index of the first of `automata`, after the root rule.
  static constexpr std::size_t first_automaton = 2;

  std::deque<std::vector<schema_check>> rules; ///< the root first
  std::vector<std::string> automata;           ///< JSON
};

/// Reports references that loop, or exceed a limit, on one and the same value.
void check_references(const schema_graph& graph, schema_report& report);

/// Uses the nested form where it can, because older nodes read no other. The
/// graph has passed `check_references`.
std::string write_rules(const schema_graph& graph);

} // namespace postrider::api
