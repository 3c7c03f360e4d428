#include "ingest/schema/schema_graph.hpp"

#include "core/json/json_writer.hpp"

#include <algorithm>

namespace postrider::api {

namespace {

bool stays_on_value(const schema_check& check) {
  constexpr std::string_view names[] = {"all", "any", "one",
                                        "not", "if",  "with"};
  return std::ranges::find(names, check.what) != std::end(names);
}

/// The subschemas that a rule applies to its own value, itself included.
struct rule_expansion {
  std::size_t parts = 0; ///< 0: not visited
  std::size_t height = 1;
  bool done = false;
};

void expand_rule(const schema_graph& graph, std::size_t rule, std::size_t depth,
                 std::vector<rule_expansion>& all, schema_report& report) {
  auto& own = all[rule];
  if (own.parts > 0)
    return;
  own.parts = 1;
  for (const auto& check : graph.rules[rule]) {
    if (!stays_on_value(check))
      continue;
    for (const auto target : check.rules) {
      if (depth + all[target].height > schema_bounds::depth)
        return report.stop(
            check.at, "too_deep",
            "leads through more than " + std::to_string(schema_bounds::depth)
                + " levels of $ref and subschemas for one value");
      expand_rule(graph, target, depth + 1, all, report);
      if (!all[target].done)
        return report.stop(
            check.at, "endless_reference",
            "is in a $ref cycle that never reaches a property or item");
      own.height = std::max(own.height, all[target].height + 1);
      own.parts += all[target].parts;
      if (own.parts > schema_bounds::parts)
        return report.stop(check.at, "too_large",
                           "with every $ref expanded, applies more than "
                               + std::to_string(schema_bounds::parts)
                               + " subschemas to one value");
    }
  }
  own.done = true;
}

void write_check(json_writer& out, const schema_check& check,
                 const auto& text_of_rule) {
  auto argument = check.before;
  for (std::size_t i = 0; i < check.rules.size(); ++i)
    argument.append(i > 0 ? "," : "").append(text_of_rule(check.rules[i]));
  out.begin_array().string(check.what).raw(argument.append(check.after));
  out.string(check.at).string(check.detail).end_array();
}

/// Expands every reference, within the limits that older nodes rely on.
class nested_rule_writer {
public:
  explicit nested_rule_writer(const schema_graph& graph)
      : graph_{graph}, fits_{graph.automata.empty()} {}

  /// Empty if the schema needs the table form.
  std::string run() {
    json_writer out;
    // Always passes, also on a node that does not know the marker.
    out.begin_array().raw(R"(["min_items",0,"","metered"])");
    append(out, 0, 0);
    return fits_ ? out.end_array().take() : "";
  }

private:
  static constexpr std::size_t max_parts = 1'000;
  static constexpr std::size_t max_depth = 32;

  void append(json_writer& out, std::size_t rule, std::size_t depth) {
    if (!graph_.rules[rule].empty())
      ++parts_;
    for (const auto& check : graph_.rules[rule]) {
      bytes_ += 20 + check.before.size() + check.at.size() + check.detail.size()
                + 3 * check.rules.size();
      fits_ = fits_ && parts_ <= max_parts && depth < max_depth
              && bytes_ <= schema_bounds::compiled_bytes
              && check.what != "count" && check.what != "unevaluated";
      if (!fits_)
        return;
      if (check.what == "all")
        append(out, check.rules[0], depth + 1);
      else
        write_check(out, check, [&](std::size_t target) {
          json_writer inner;
          append(inner.begin_array(), target, depth + 1);
          return inner.end_array().take();
        });
    }
  }

  const schema_graph& graph_;
  bool fits_;
  std::size_t parts_ = 0;
  std::size_t bytes_ = 0;
};

/// Skips rules that only refer to another one.
std::size_t without_aliases(const schema_graph& graph, std::size_t rule) {
  while (graph.rules[rule].size() == 1 && graph.rules[rule][0].what == "all")
    rule = graph.rules[rule][0].rules[0];
  return rule;
}

/// A union's tag is checked first. Otherwise every branch of a recursive union
/// could validate the whole subtree before it fails, in exponential time.
bool is_tag_check(const schema_graph& graph, const schema_check& check) {
  if (check.what != "property")
    return check.what == "type";
  const auto& target = graph.rules[without_aliases(graph, check.rules[0])];
  // Only `type` precedes `const` and `enum`.
  return (!target.empty() && target[0].what == "enum")
         || (target.size() > 1 && target[1].what == "enum");
}

std::string write_rule_table(const schema_graph& graph) {
  const auto index_of = [&](std::size_t target) {
    target = without_aliases(graph, target);
    return std::to_string(target == 0 ? 1 : 1 + graph.automata.size() + target);
  };
  json_writer out;
  out.begin_array().number(2);
  for (const auto& rule : graph.rules) {
    out.begin_array();
    for (const bool tags : {true, false})
      for (const auto& check : rule)
        if (is_tag_check(graph, check) == tags)
          write_check(out, check, index_of);
    out.end_array();
    if (&rule == &graph.rules.front())
      for (const auto& automata : graph.automata)
        out.raw(automata);
  }
  return out.end_array().take();
}

} // namespace

void check_references(const schema_graph& graph, schema_report& report) {
  std::vector<rule_expansion> all(graph.rules.size());
  for (std::size_t i = 0; i < all.size() && !report.stopped(); ++i)
    expand_rule(graph, i, 1, all, report);
}

std::string write_rules(const schema_graph& graph) {
  if (auto nested = nested_rule_writer{graph}.run(); !nested.empty())
    return nested;
  return write_rule_table(graph);
}

} // namespace postrider::api
