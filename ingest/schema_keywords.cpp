#include "core/schema/decimal.hpp"
#include "core/schema/portable_pattern.hpp"
#include "ingest/schema_compiler.hpp"
#include "ingest/schema_formats.hpp"

#include <algorithm>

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

bool is_count(const json_node& value) {
  return value.what == kind::number && value.text.size() <= 9
         && value.text.find_first_not_of("0123456789") == value.text.npos;
}

} // namespace

// In this order they are written, and so looked at: the type first, then what
// is there, then what it holds.
std::span<const schema_compiler::keyword> schema_compiler::keywords() {
  static constexpr keyword all[] = {
      {"type", &schema_compiler::type},
      {"const", &schema_compiler::constant},
      {"enum", &schema_compiler::one_of_values},
      {"required", &schema_compiler::required},
      {"properties", &schema_compiler::properties},
      {"patternProperties", &schema_compiler::pattern_properties},
      {"additionalProperties", &schema_compiler::additional_properties},
      {"propertyNames", &schema_compiler::property_names},
      {"dependencies", &schema_compiler::dependencies},
      {"minProperties", &schema_compiler::min_properties},
      {"maxProperties", &schema_compiler::max_properties},
      {"minItems", &schema_compiler::min_items},
      {"maxItems", &schema_compiler::max_items},
      {"items", &schema_compiler::items},
      {"additionalItems", &schema_compiler::additional_items},
      {"uniqueItems", &schema_compiler::unique_items},
      {"contains", &schema_compiler::contains},
      {"minimum", &schema_compiler::minimum},
      {"maximum", &schema_compiler::maximum},
      {"exclusiveMinimum", &schema_compiler::exclusive_minimum},
      {"exclusiveMaximum", &schema_compiler::exclusive_maximum},
      {"multipleOf", &schema_compiler::multiple_of},
      {"minLength", &schema_compiler::min_length},
      {"maxLength", &schema_compiler::max_length},
      {"pattern", &schema_compiler::matched},
      {"format", &schema_compiler::format},
      {"allOf", &schema_compiler::all_of},
      {"anyOf", &schema_compiler::any_of},
      {"oneOf", &schema_compiler::exactly_one_of},
      {"not", &schema_compiler::negated},
      {"if", &schema_compiler::condition},
      {"then", &schema_compiler::consequence},
      {"else", &schema_compiler::consequence},
  };
  return all;
}

void schema_compiler::count(std::string_view what, node value, place at,
                            std::string detail) {
  if (!is_count(value))
    return fail(at, "wrong_type",
                "must be a non-negative integer, written with digits only");
  check(
      what, [&] { out_.raw(value.raw); }, at,
      detail.replace(detail.find('#'), 1, value.text));
}

void schema_compiler::number(std::string_view what, node value, place at,
                             std::string detail) {
  if (value.what != kind::number)
    return fail(at, "wrong_type", "must be a number");
  check(
      what, [&] { out_.raw(value.raw); }, at,
      detail + ' ' + std::string{value.text.substr(0, longest_shown)});
}

void schema_compiler::pattern(std::string_view text, place at) {
  const auto translated = translate_pattern(text);
  if (!translated.fault.empty())
    fail(at, "bad_pattern", std::string{translated.fault});
  else if (patterns_.insert(translated.text).second
           && patterns_.size() == schema_bounds::patterns + 1)
    fail(at, "too_large",
         "there are more than " + std::to_string(schema_bounds::patterns)
             + " distinct patterns and formats");
  out_.string(translated.text);
}

void schema_compiler::type(node, node value, place at) {
  const auto wanted =
      value.what == kind::string ? std::span{&value, 1} : some(value, at);
  std::string detail;
  for (const auto& one : wanted) {
    const auto* known = std::ranges::find(types, one.text, &type_name::name);
    if (one.what != kind::string || known == std::end(types))
      return fail(at, "unknown_type",
                  "must be null, boolean, number, integer, string, array or "
                  "object, or an array of them");
    detail.append(detail.empty() ? "must be " : " or ").append(known->shown);
  }
  const auto write = [&] {
    out_.begin_array();
    for (const auto& one : wanted)
      out_.string(one.text);
    out_.end_array();
  };
  check("type", write, at, detail);
}

void schema_compiler::one_of_values(node, node value, place at) {
  if (some(value, at).empty())
    return;
  const auto shown = value.raw.substr(1, value.raw.size() - 2);
  check(
      "enum", [&] { out_.raw(value.raw); }, at,
      shown.size() > longest_shown
          ? "must be one of the values listed in the schema"
          : "must be one of " + std::string{shown});
}

void schema_compiler::constant(node, node value, place at) {
  check(
      "enum", [&] { out_.begin_array().raw(value.raw).end_array(); }, at,
      value.raw.size() > longest_shown
          ? "must be the value specified in the schema"
          : "must be " + std::string{value.raw});
}

void schema_compiler::min_properties(node, node value, place at) {
  count("min_members", value, at, "must have at least # fields");
}

void schema_compiler::max_properties(node, node value, place at) {
  count("max_members", value, at, "must have at most # fields");
}

void schema_compiler::min_items(node, node value, place at) {
  count("min_items", value, at, "must have at least # items");
}

void schema_compiler::max_items(node, node value, place at) {
  count("max_items", value, at, "must have at most # items");
}

void schema_compiler::unique_items(node, node value, place at) {
  if (value.what != kind::boolean)
    return fail(at, "wrong_type", "must be true or false");
  if (value.text == "true")
    check(
        "distinct", [&] { out_.null(); }, at,
        "must not contain duplicate items");
}

void schema_compiler::minimum(node, node value, place at) {
  number("minimum", value, at, "must be at least");
}

void schema_compiler::maximum(node, node value, place at) {
  number("maximum", value, at, "must be at most");
}

void schema_compiler::exclusive_minimum(node, node value, place at) {
  number("above", value, at, "must be greater than");
}

void schema_compiler::exclusive_maximum(node, node value, place at) {
  number("below", value, at, "must be less than");
}

void schema_compiler::multiple_of(node, node value, place at) {
  const decimal step{value.what == kind::number ? value.text : "0"};
  if (!step.is_positive() || step.digits() > 9)
    return fail(at, "out_of_range",
                "must be a positive number with at most 9 significant digits");
  number("multiple", value, at, "must be a multiple of");
}

void schema_compiler::min_length(node, node value, place at) {
  count("min_length", value, at, "must have at least # characters");
}

void schema_compiler::max_length(node, node value, place at) {
  count("max_length", value, at, "must have at most # characters");
}

void schema_compiler::matched(node, node value, place at) {
  if (value.what != kind::string)
    return fail(at, "wrong_type", "must be a string");
  check(
      "pattern", [&] { pattern(value.text, at); }, at,
      "must match "
          + (value.text.size() > longest_shown ? std::string{"the pattern"}
                                               : std::string{value.text}));
}

void schema_compiler::format(node, node value, place at) {
  const auto* known = find_format(value.text);
  if (value.what != kind::string || !known)
    return fail(at, "unknown_format",
                "is not supported: use " + format_names()
                    + ", or list `format` in `unchecked`");
  check(
      "pattern", [&] { pattern(known->pattern, at); }, at,
      "must be " + std::string{known->shown});
}

} // namespace postrider::api
