#pragma once

#include "core/json/json_tree.hpp"
#include "core/json/json_writer.hpp"
#include "ingest/schema_rules.hpp"

#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace postrider::api {

/// Writes the rules of one schema; places are JSON Pointers within it.
class schema_compiler {
public:
  schema_compiler(const json_node& schema,
                  std::span<const std::string> unchecked, std::string at,
                  faults& found)
      : root_{schema},
        unchecked_{unchecked},
        prefix_{std::move(at)},
        found_{found} {}

  std::string run();

private:
  using node = const json_node&;
  using place = const std::string&;

  struct keyword {
    std::string_view name;
    void (schema_compiler::*write)(node schema, node value, place at);
  };
  static std::span<const keyword> keywords();

  // The walk.
  void rule(node schema, place at);
  void checks(node schema, place at);
  void follow(node reference, place at);
  void see_to_others(node schema, place at);
  bool passes_by(std::string_view name) const;
  void fail(place at, std::string_view code, std::string detail);

  /// One check; `argument` writes what belongs between its name and `at`.
  template <class Argument>
  void check(std::string_view what, Argument argument, place at,
             std::string_view detail) {
    out_.begin_array().string(what);
    argument();
    out_.string(at).string(detail).end_array();
  }
  void count(std::string_view what, node value, place at, std::string detail);
  void number(std::string_view what, node value, place at, std::string detail);
  /// Writes the pattern as both engines read it.
  void pattern(std::string_view text, place at);
  /// The members of an object, or a fault.
  std::span<const json_node> members(node value, place at);
  /// The items of an array that is not empty, or a fault.
  std::span<const json_node> some(node value, place at);

  // The keywords.
  void type(node schema, node value, place at);
  void one_of_values(node schema, node value, place at);
  void constant(node schema, node value, place at);
  void required(node schema, node value, place at);
  void properties(node schema, node value, place at);
  void pattern_properties(node schema, node value, place at);
  void additional_properties(node schema, node value, place at);
  void property_names(node schema, node value, place at);
  void dependencies(node schema, node value, place at);
  void min_properties(node schema, node value, place at);
  void max_properties(node schema, node value, place at);
  void items(node schema, node value, place at);
  void additional_items(node schema, node value, place at);
  void min_items(node schema, node value, place at);
  void max_items(node schema, node value, place at);
  void unique_items(node schema, node value, place at);
  void contains(node schema, node value, place at);
  void minimum(node schema, node value, place at);
  void maximum(node schema, node value, place at);
  void exclusive_minimum(node schema, node value, place at);
  void exclusive_maximum(node schema, node value, place at);
  void multiple_of(node schema, node value, place at);
  void min_length(node schema, node value, place at);
  void max_length(node schema, node value, place at);
  void matched(node schema, node value, place at);
  void format(node schema, node value, place at);
  void all_of(node schema, node value, place at);
  void any_of(node schema, node value, place at);
  void exactly_one_of(node schema, node value, place at);
  void negated(node schema, node value, place at);
  void condition(node schema, node value, place at);
  void consequence(node schema, node value, place at);

  node root_;
  std::span<const std::string> unchecked_;
  std::string prefix_;
  faults& found_;
  json_writer out_;
  std::size_t parts_ = 0;
  std::set<std::string> patterns_;
  std::size_t depth_ = 0;
  std::vector<std::string> following_; ///< references, the outermost first
};

} // namespace postrider::api
