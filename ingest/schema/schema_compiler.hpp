#pragma once

#include "core/schema/pattern_tree.hpp"
#include "ingest/schema/schema_graph.hpp"
#include "ingest/schema/schema_index.hpp"

#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace postrider::api {

/// Turns each reachable subschema into one rule; places are JSON Pointers.
class schema_compiler {
public:
  schema_compiler(schema_index& index, schema_report& report)
      : index_{index}, report_{report} {}

  schema_graph run(const json_node& root);

private:
  using node = const json_node&;
  using place = const std::string&;

  /// More than any payload holds, and still an `int` in SQL.
  static constexpr std::string_view unlimited_count = "999999999";

  struct keyword;
  /// One occurrence of a keyword.
  struct use {
    const keyword& row;
    node value;
    place at;
  };
  struct keyword {
    std::string_view name;
    void (schema_compiler::*write)(const use&);
    std::string_view check = {};  ///< for a handler that several rows share
    std::string_view detail = {}; ///< `#` stands for the value
  };
  static std::span<const keyword> keywords();

  /// A subschema and the outermost schema in scope for each `$dynamicAnchor`.
  /// Compiling once per scope resolves `$dynamicRef` ahead of time.
  using scoped_schema =
      std::pair<const json_node*, std::map<std::string_view, const json_node*>>;

  // schema_compiler.cpp: the walk.
  /// Queues a subschema, once, and returns the index of its rule.
  std::size_t rule(node schema);
  std::size_t empty_rule();
  void compile();
  void report_if_unchecked(std::string_view name);
  /// A keyword of the current subschema; null unless it takes effect.
  const json_node* sibling(std::string_view name) const;
  void add(schema_check check);
  void count_bytes(std::size_t bytes);
  void reference(const use& given);
  static std::string to_json(std::string_view text);

  // schema_keywords.cpp: assertions.
  /// The pattern as the argument of a check.
  std::string pattern(std::string_view text, place at);
  std::string compile_pattern(std::string_view text);
  std::string read_count(node value, place at);
  std::string literal(node value);
  void type(const use& given);
  void one_of_values(const use& given);
  void constant(const use& given);
  void count(const use& given);
  void number(const use& given);
  void multiple_of(const use& given);
  void unique_items(const use& given);
  void matched(const use& given);
  void format(const use& given);

  // schema_parts.cpp: keywords with subschemas or property names.
  /// The members of an object, or an error.
  std::span<const json_node> members(const use& given);
  /// The items of an array that is not empty, or an error.
  std::span<const json_node> some(const use& given);
  void required(const use& given);
  void properties(const use& given);
  void pattern_properties(const use& given);
  void additional_properties(const use& given);
  void dependencies(const use& given);
  void prefix_items(const use& given);
  void items(const use& given);
  void additional_items(const use& given);
  void contains(const use& given);
  void subschema(const use& given);
  void all_of(const use& given);
  void alternatives(const use& given);
  void condition(const use& given);
  void companion(const use& given);
  void unevaluated(const use& given);

  schema_index& index_;
  schema_report& report_;
  schema_graph graph_;
  std::map<scoped_schema, std::size_t> rules_;
  std::vector<const scoped_schema*> queue_; ///< by rule; null: an empty one
  std::size_t current_ = 0;
  const json_node* schema_ = nullptr; ///< of the current rule
  const schema_location* here_ = nullptr;
  std::size_t bytes_ = 0;
  std::map<std::string_view, std::string> patterns_;
  std::set<std::string> portable_patterns_;
  pattern_budget pattern_budget_;
};

} // namespace postrider::api
