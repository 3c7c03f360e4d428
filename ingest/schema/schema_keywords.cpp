#include "core/schema/automaton_builder.hpp"
#include "core/schema/decimal.hpp"
#include "core/schema/portable_pattern.hpp"
#include "ingest/schema/schema_compiler.hpp"
#include "ingest/schema/schema_formats.hpp"

#include <algorithm>
#include <charconv>

namespace postrider::api {

namespace {

using kind = json_node::type;

constexpr std::size_t longest_shown = 120;

struct type_name {
  std::string_view name;
  std::string_view shown;
};

constexpr type_name types[] = {
    {"null", "null"},       {"boolean", "true or false"},
    {"number", "a number"}, {"integer", "an integer"},
    {"string", "a string"}, {"array", "an array"},
    {"object", "an object"}};

// Each PostgreSQL connection caches 32. Further patterns become automata.
constexpr std::size_t max_portable_patterns = 16;

std::string with_value(std::string_view detail, const json_node& value) {
  const auto mark = detail.find('#');
  return std::string{detail.substr(0, mark)}
      .append(value.text.substr(0, longest_shown))
      .append(detail.substr(mark + 1));
}

/// Whether the text fits into a message of one line.
bool can_show(std::string_view text) {
  return !text.empty() && text.size() <= longest_shown
         && text.find_first_of("\r\n") == text.npos;
}

/// PostgreSQL returns 1e100000 with all its zeros.
std::size_t expanded_digits(const json_node& value) {
  if (value.what == kind::number)
    return static_cast<std::size_t>(std::abs(decimal{value.text}.magnitude()));
  std::size_t sum = 0;
  for (const auto& item : value.items)
    sum += expanded_digits(item);
  return sum;
}

} // namespace

// In this order they are written, and so looked at: the type first, then what
// is there, then what it holds.
std::span<const schema_compiler::keyword> schema_compiler::keywords() {
  using self = schema_compiler;
  static constexpr keyword all[] = {
      {"type", &self::type},
      {"const", &self::constant},
      {"enum", &self::one_of_values},
      {"$ref", &self::reference},
      {"$dynamicRef", &self::reference},
      {"required", &self::required},
      {"properties", &self::properties},
      {"patternProperties", &self::pattern_properties},
      {"additionalProperties", &self::additional_properties},
      {"propertyNames", &self::subschema, "names"},
      {"dependencies", &self::dependencies},
      {"dependentRequired", &self::dependencies, "needs"},
      {"dependentSchemas", &self::dependencies, "with"},
      {"minProperties", &self::count, "min_members",
       "must have at least # fields"},
      {"maxProperties", &self::count, "max_members",
       "must have at most # fields"},
      {"minItems", &self::count, "min_items", "must have at least # items"},
      {"maxItems", &self::count, "max_items", "must have at most # items"},
      {"prefixItems", &self::prefix_items},
      {"items", &self::items},
      {"additionalItems", &self::additional_items},
      {"uniqueItems", &self::unique_items},
      {"contains", &self::contains},
      {"minContains", &self::companion, "contains"},
      {"maxContains", &self::companion, "contains"},
      {"minimum", &self::number, "minimum", "must be at least #"},
      {"maximum", &self::number, "maximum", "must be at most #"},
      {"exclusiveMinimum", &self::number, "above", "must be greater than #"},
      {"exclusiveMaximum", &self::number, "below", "must be less than #"},
      {"multipleOf", &self::multiple_of, "multiple", "must be a multiple of #"},
      {"minLength", &self::count, "min_length",
       "must have at least # characters"},
      {"maxLength", &self::count, "max_length",
       "must have at most # characters"},
      {"pattern", &self::matched},
      {"format", &self::format},
      {"allOf", &self::all_of},
      {"anyOf", &self::alternatives, "any",
       "must match at least one of the anyOf schemas"},
      {"oneOf", &self::alternatives, "one",
       "must match exactly one of the oneOf schemas"},
      {"not", &self::subschema, "not", "must not match the excluded schema"},
      {"if", &self::condition},
      {"then", &self::companion, "if"},
      {"else", &self::companion, "if"},
      {"unevaluatedItems", &self::unevaluated, "array"},
      {"unevaluatedProperties", &self::unevaluated, "object"},
  };
  return all;
}

std::string schema_compiler::read_count(node value, place at) {
  const decimal exact{value.what == kind::number ? value.text : "-1"};
  if (!exact.is_whole() || exact < decimal{}) {
    report_.fail(at, "wrong_type", "must be a non-negative integer");
    return {};
  }
  if (exact.magnitude() > 9)
    return std::string{unlimited_count};
  double whole = 0;
  std::from_chars(value.text.data(), value.text.data() + value.text.size(),
                  whole);
  return std::to_string(static_cast<int>(whole));
}

void schema_compiler::count(const use& given) {
  add({given.row.check, given.at, with_value(given.row.detail, given.value),
       read_count(given.value, given.at)});
}

void schema_compiler::number(const use& given) {
  if (given.value.what != kind::number)
    return report_.fail(given.at, "wrong_type", "must be a number");
  add({given.row.check, given.at, with_value(given.row.detail, given.value),
       literal(given.value)});
}

std::string schema_compiler::literal(node value) {
  count_bytes(expanded_digits(value));
  return std::string{value.raw};
}

std::string schema_compiler::pattern(std::string_view text, place at) {
  const auto [known, added] = patterns_.try_emplace(text);
  try {
    if (added && !report_.stopped())
      known->second = compile_pattern(text);
  } catch (const pattern_error& error) {
    report_.fail(at, "bad_pattern", error.what());
  }
  return known->second;
}

std::string schema_compiler::compile_pattern(std::string_view text) {
  const auto tree = parse_pattern(text, pattern_budget_);
  if (const auto portable = portable_pattern(tree)) {
    if (portable_patterns_.size() < max_portable_patterns)
      portable_patterns_.insert(*portable);
    if (portable_patterns_.contains(*portable))
      return to_json(*portable);
  }
  const auto automata = build_automata(tree, pattern_budget_);
  json_writer entry;
  entry.begin_array();
  std::int64_t steps = 0;
  for (const auto& one : automata) {
    one.write(entry);
    steps += 4 + std::ssize(one.bounds) / 8 + std::ssize(one.table) / 512;
  }
  json_writer out;
  out.begin_object().key("entry").number(static_cast<std::int64_t>(
      schema_graph::first_automaton + graph_.automata.size()));
  out.key("passes").number(std::ssize(automata)).key("steps").number(steps);
  count_bytes(graph_.automata.emplace_back(entry.end_array().take()).size());
  return out.end_object().take();
}

void schema_compiler::type(const use& given) {
  const auto wanted = given.value.what == kind::string
                          ? std::span{&given.value, 1}
                          : some(given);
  std::string detail;
  json_writer names;
  names.begin_array();
  for (const auto& one : wanted) {
    const auto* known = std::ranges::find(types, one.text, &type_name::name);
    if (one.what != kind::string || known == std::end(types))
      return report_.fail(
          given.at, "unknown_type",
          "must be null, boolean, number, integer, string, array or "
          "object, or an array of them");
    if (detail.find(known->shown) != detail.npos)
      continue;
    detail.append(detail.empty() ? "must be " : " or ").append(known->shown);
    names.string(one.text);
  }
  add({"type", given.at, detail, names.end_array().take()});
}

void schema_compiler::one_of_values(const use& given) {
  const auto& value = given.value;
  if (value.what != kind::array)
    return report_.fail(given.at, "wrong_type", "must be an array");
  std::string shown;
  for (const auto& one : value.items)
    shown.append(shown.empty() ? "" : ", ").append(one.raw);
  add({"enum", given.at,
       can_show(shown) ? "must be one of " + shown
                       : "must be one of the values listed in the schema",
       literal(value)});
}

void schema_compiler::constant(const use& given) {
  const auto value = literal(given.value);
  add({"enum", given.at,
       can_show(value) ? "must be " + value
                       : "must be the value specified in the schema",
       '[' + value + ']'});
}

void schema_compiler::unique_items(const use& given) {
  if (given.value.what != kind::boolean)
    return report_.fail(given.at, "wrong_type", "must be true or false");
  if (given.value.text == "true")
    add({"distinct", given.at, "must not contain duplicate items", "null"});
}

void schema_compiler::multiple_of(const use& given) {
  const decimal divisor{given.value.what == kind::number ? given.value.text
                                                         : "0"};
  if (!divisor.is_positive() || divisor.digits() > 9)
    return report_.fail(
        given.at, "out_of_range",
        "must be a positive number with at most 9 significant digits");
  number(given);
}

void schema_compiler::matched(const use& given) {
  const auto text = given.value.text;
  if (given.value.what != kind::string)
    return report_.fail(given.at, "wrong_type", "must be a string");
  add({"pattern", given.at,
       "must match " + std::string{can_show(text) ? text : "the pattern"},
       pattern(text, given.at)});
}

void schema_compiler::format(const use& given) {
  if (given.value.what != kind::string)
    return report_.fail(given.at, "wrong_type", "must be a string");
  const auto* known = find_format(given.value.text);
  if (known && here_->draft <= schema_draft::v7)
    return add({"pattern", given.at, "must be " + std::string{known->shown},
                pattern(known->pattern, given.at)});
  auto detail = with_value("format # is not checked", given.value);
  if (sibling("pattern"))
    detail += ", but the pattern next to it is";
  else if (known)
    detail += ": this draft defines formats as annotations; remove $schema to "
              "check it";
  report_.warn(given.at, "unchecked_format", std::move(detail));
}

} // namespace postrider::api
