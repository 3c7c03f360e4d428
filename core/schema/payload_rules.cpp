#include "core/schema/payload_rules.hpp"

#include "core/schema/payload_checks.hpp"
#include "core/utf8.hpp"

#include <algorithm>

namespace postrider {

namespace {

using type = json_node::type;
using verdict = std::optional<schema_mismatch>;

// Of a name in a pointer; no answer repeats a payload.
constexpr std::size_t longest_step = 64;

std::string_view name_of(type what) {
  constexpr std::string_view names[] = {"null",   "boolean", "number",
                                        "string", "array",   "object"};
  return names[static_cast<std::size_t>(what)];
}

verdict below(std::string_view name, verdict found) {
  if (!found)
    return found;
  std::string step = "/";
  for (const auto c : first_code_points(name, longest_step)) {
    if (c == '~')
      step += "~0";
    else if (c == '/')
      step += "~1";
    else
      step += c;
  }
  found->pointer.insert(0, step);
  return found;
}

bool is_like(std::string_view text, const payload_check& check) {
  return std::ranges::any_of(check.patterns, [&](const auto& pattern) {
    return re2::RE2::PartialMatch({text.data(), text.size()}, *pattern);
  });
}

verdict judge_rule(const payload_rule& rule, const json_node& value);

bool passes(const payload_rule& rule, const json_node& value) {
  return !judge_rule(rule, value);
}

bool has_type(const json_node& value, const json_node& wanted) {
  return std::ranges::any_of(wanted.items, [&](const json_node& one) {
    return one.text == name_of(value.what)
           || (one.text == "integer" && value.what == type::number
               && decimal{value.text}.is_whole());
  });
}

bool is_distinct(const json_node& array) {
  std::vector<const json_node*> items;
  for (const auto& one : array.items)
    items.push_back(&one);
  std::ranges::sort(
      items, [](const auto* a, const auto* b) { return compare(*a, *b) < 0; });
  return std::ranges::adjacent_find(
             items,
             [](const auto* a, const auto* b) { return compare(*a, *b) == 0; })
         == items.end();
}

/// Of a check that a value passes or not; those that hand on a rule's own word
/// are below.
bool fits(const payload_check& check, const json_node& value) {
  const auto is = [&](type wanted) { return value.what == wanted; };
  const auto number = [&] { return decimal{value.text}; };
  const auto fitting = [&] {
    return std::ranges::count_if(check.rules, [&](const payload_rule& rule) {
      return passes(rule, value);
    });
  };
  switch (check.what) {
  case demand::type:
    return has_type(value, *check.argument);
  case demand::one_of:
    return std::ranges::any_of(check.argument->items, [&](const auto& one) {
      return compare(one, value) == 0;
    });
  case demand::minimum:
    return !is(type::number) || number() >= check.number;
  case demand::maximum:
    return !is(type::number) || number() <= check.number;
  case demand::above:
    return !is(type::number) || number() > check.number;
  case demand::below:
    return !is(type::number) || number() < check.number;
  case demand::multiple:
    return !is(type::number) || number().is_multiple_of(check.number);
  case demand::min_length:
    return !is(type::string) || count_code_points(value.text) >= check.count;
  case demand::max_length:
    return !is(type::string) || count_code_points(value.text) <= check.count;
  case demand::pattern:
    return !is(type::string) || is_like(value.text, check);
  case demand::required:
    return !is(type::object) || value.find(check.name);
  case demand::needs:
    return !is(type::object) || !value.find(check.name)
           || value.find(check.argument->items[1].text);
  case demand::min_members:
    return !is(type::object) || value.items.size() >= check.count;
  case demand::max_members:
    return !is(type::object) || value.items.size() <= check.count;
  case demand::min_items:
    return !is(type::array) || value.items.size() >= check.count;
  case demand::max_items:
    return !is(type::array) || value.items.size() <= check.count;
  case demand::distinct:
    return !is(type::array) || is_distinct(value);
  case demand::contains:
    return !is(type::array)
           || std::ranges::any_of(value.items, [&](const json_node& item) {
                return passes(check.rules[0], item);
              });
  case demand::any:
    return std::ranges::any_of(check.rules, [&](const payload_rule& rule) {
      return passes(rule, value);
    });
  case demand::one:
    return fitting() == 1;
  case demand::negated:
    return !passes(check.rules[0], value);
  default:
    return check.what != demand::never;
  }
}

verdict judge_items(const payload_check& check, const json_node& value) {
  const auto end = check.what == demand::item
                       ? std::min(check.count + 1, value.items.size())
                       : value.items.size();
  for (auto i = check.count; i < end; ++i)
    if (auto found = judge_rule(check.rules[0], value.items[i]))
      return below(std::to_string(i), std::move(found));
  return {};
}

/// Whether the check speaks of the member with this name.
bool speaks_of(const payload_check& check, std::string_view name) {
  if (check.what == demand::like)
    return is_like(name, check);
  if (check.what == demand::names)
    return true;
  const auto& known = check.argument->items[0].items;
  return std::ranges::find(known, name, &json_node::text) == known.end()
         && !is_like(name, check);
}

verdict judge_members(const payload_check& check, const json_node& value) {
  for (const auto& member : value.items) {
    if (!speaks_of(check, member.name))
      continue;
    json_node name;
    name.what = type::string;
    name.text = member.name;
    if (auto found = judge_rule(check.rules[0],
                                check.what == demand::names ? name : member))
      return below(member.name, std::move(found));
  }
  return {};
}

verdict judge_check(const payload_check& check, const json_node& value) {
  const auto is = [&](type wanted) { return value.what == wanted; };
  switch (check.what) {
  case demand::property:
    if (const auto* member = value.find(check.name))
      return below(check.name, judge_rule(check.rules[0], *member));
    return {};
  case demand::like:
  case demand::others:
  case demand::names:
    return is(type::object) ? judge_members(check, value) : verdict{};
  case demand::items:
  case demand::item:
    return is(type::array) ? judge_items(check, value) : verdict{};
  case demand::with:
    return value.find(check.name) ? judge_rule(check.rules[0], value)
                                  : verdict{};
  case demand::choice:
    return judge_rule(check.rules[passes(check.rules[0], value) ? 1 : 2],
                      value);
  default:
    if (fits(check, value))
      return {};
    return schema_mismatch{
        {}, std::string{check.schema}, std::string{check.detail}};
  }
}

verdict judge_rule(const payload_rule& rule, const json_node& value) {
  for (const auto& check : rule)
    if (auto found = judge_check(check, value))
      return found;
  return {};
}

} // namespace

struct payload_rules::parts {
  explicit parts(std::string from) : text{std::move(from)}, tree{text} {}

  std::string text;
  json_tree tree;
  payload_rule root;
};

payload_rules::payload_rules(std::unique_ptr<parts> from)
    : parts_{std::move(from)} {}
payload_rules::~payload_rules() = default;

std::shared_ptr<const payload_rules> payload_rules::read(std::string text) {
  auto read = std::make_unique<parts>(std::move(text));
  if (!read->tree.fits() || !read_rule(read->tree.root(), read->root))
    return nullptr;
  return std::shared_ptr<const payload_rules>{
      new payload_rules{std::move(read)}};
}

std::optional<schema_mismatch>
payload_rules::judge(std::string_view json) const {
  const json_tree payload{json};
  if (!payload.fits())
    return schema_mismatch{{},
                           {},
                           "must not contain \\u0000, unpaired surrogates or "
                           "out-of-range numbers"};
  return judge_rule(parts_->root, payload.root());
}

} // namespace postrider
