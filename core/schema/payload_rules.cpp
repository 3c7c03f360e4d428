#include "core/schema/payload_rules.hpp"

#include "core/schema/jsonb_size.hpp"
#include "core/schema/payload_checks.hpp"
#include "core/utf8.hpp"

#include <algorithm>
#include <stdexcept>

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
  std::ranges::sort(items, json_less);
  return std::ranges::adjacent_find(
             items,
             [](const auto* a, const auto* b) { return compare(*a, *b) == 0; })
         == items.end();
}

json_node key_of(const json_node& member) {
  json_node out;
  out.what = type::string;
  out.text = member.name;
  return out;
}

struct validation_limit : std::runtime_error {
  using std::runtime_error::runtime_error;
};

/// Each value takes 80 bytes in a `json_tree`. The payloads that SQL takes are
/// too small to reach this limit.
bool has_too_many_values(std::string_view json) {
  constexpr std::size_t max_values = 1'000'000;
  if (json.size() <= 2 * max_values)
    return false;
  std::size_t count = 0;
  bool in_string = false;
  for (std::size_t at = 0; at < json.size() && count <= max_values; ++at) {
    const char c = json[at];
    if (c == '\\')
      ++at;
    else if (c == '"')
      in_string = !in_string;
    else if (!in_string && (c == ',' || c == '[' || c == '{'))
      ++count;
  }
  return count > max_values;
}

/// Validates one payload. It charges exactly the steps that the SQL function
/// `schema_walk` does, so both reach a limit on the same payloads. The charges
/// follow the cost in SQL, where reading a nested value copies it.
class payload_walk {
public:
  verdict run(const payload_program& program, const json_node& payload) {
    // SQL takes at most 1 MiB, so only HTTP payloads get a higher cap.
    const auto mebibytes = 1 + ((payload.raw.size() - 1) >> 20);
    if (program.metered)
      steps_ = std::min(base_steps + steps_per_byte * sizes_.of(payload),
                        mebibytes * max_steps);
    return walk(program.rules.front(), payload, nullptr);
  }

private:
  /// The items or members that checks have covered, by index. It is collected
  /// only where an `unevaluated` check will read it, and is null elsewhere.
  using coverage = std::vector<std::size_t>;

  static constexpr std::size_t base_steps = 250'000;
  static constexpr std::size_t steps_per_byte = 32;
  static constexpr std::size_t max_steps = 2'000'000;
  static constexpr int max_depth = 300; // fits PostgreSQL's default 2 MB stack

  void spend(std::size_t steps) {
    if (steps > steps_)
      throw validation_limit{"needs too many steps to validate"};
    steps_ -= steps;
  }

  verdict walk(const payload_rule& rule, const json_node& value,
               coverage* outer) {
    spend(2 + rule.size / 8192);
    if (++depth_ > max_depth)
      throw validation_limit{"is nested too deeply to validate"};
    coverage covered;
    const bool collect = outer
                         || (!rule.checks.empty()
                             && rule.checks.back().what == demand::unevaluated);
    verdict found;
    for (const auto& check : rule.checks) {
      spend(1);
      found = apply(check, value, collect ? &covered : nullptr);
      if (found)
        break;
    }
    --depth_;
    if (outer && !found) {
      outer->insert(outer->end(), covered.begin(), covered.end());
      spend(outer->size() / 32);
    }
    return found;
  }

  /// Applies the check's rule to one item or member.
  verdict descend(const payload_check& check, const json_node& parent,
                  std::size_t index, coverage* covered) {
    const auto& item = parent.items[index];
    const auto key = key_of(item);
    const auto& child = check.what == demand::names ? key : item;
    spend(sizes_.of(child) / 256);
    if (auto found = walk(*check.rules[0], child, nullptr))
      return parent.what == type::object
                 ? below(item.name, std::move(found))
                 : below(std::to_string(index), std::move(found));
    if (covered && check.what != demand::names)
      covered->push_back(index);
    return {};
  }

  verdict apply(const payload_check& check, const json_node& value,
                coverage* covered) {
    switch (check.what) {
    case demand::property:
      if (const auto* member = value.find(check.name))
        return descend(check, value, member - value.items.data(), covered);
      return {};
    case demand::like:
    case demand::others:
    case demand::names:
      return value.what == type::object ? members(check, value, covered)
                                        : verdict{};
    case demand::items:
    case demand::item:
      return value.what == type::array ? items(check, value, covered)
                                       : verdict{};
    case demand::unevaluated:
      return covered && name_of(value.what) == check.name
                 ? unevaluated(check, value, *covered)
                 : verdict{};
    case demand::with:
      return value.find(check.name) ? walk(*check.rules[0], value, covered)
                                    : verdict{};
    case demand::all:
      return walk(*check.rules[0], value, covered);
    case demand::choice:
      return walk(*check.rules[walk(*check.rules[0], value, covered) ? 2 : 1],
                  value, covered);
    default:
      if (holds(check, value, covered))
        return {};
      return schema_mismatch{
          {}, std::string{check.schema}, std::string{check.detail}};
    }
  }

  verdict items(const payload_check& check, const json_node& value,
                coverage* covered) {
    const auto end = check.what == demand::item
                         ? std::min(check.count + 1, value.items.size())
                         : value.items.size();
    for (auto i = check.count; i < end; ++i)
      if (auto found = descend(check, value, i, covered))
        return found;
    return {};
  }

  void spend_on_listing(const payload_check& check, const json_node& value) {
    spend(4 + value.items.size() * (1 + check.argument_size / 4096)
          + sizes_.of(value) / 1024);
  }

  verdict members(const payload_check& check, const json_node& value,
                  coverage* covered) {
    spend_on_listing(check, value);
    for (std::size_t i = 0; i < value.items.size(); ++i) {
      const auto key = key_of(value.items[i]);
      if (std::ranges::binary_search(check.values, &key, json_less)
          || matches(check, key.text) != (check.what == demand::like))
        continue;
      if (auto found = descend(check, value, i, covered))
        return found;
    }
    return {};
  }

  verdict unevaluated(const payload_check& check, const json_node& value,
                      coverage& covered) {
    spend_on_listing(check, value);
    spend(covered.size() / 4);
    std::vector<bool> skip(value.items.size());
    for (const auto index : covered)
      skip[index] = true;
    for (std::size_t i = 0; i < skip.size(); ++i)
      if (auto found = skip[i] ? verdict{} : descend(check, value, i, &covered))
        return found;
    return {};
  }

  bool matches(const payload_check& check, std::string_view text) {
    return std::ranges::any_of(check.patterns, [&](const payload_pattern& one) {
      spend(one.steps + one.passes * (text.size() / 2));
      if (one.portable)
        return re2::RE2::PartialMatch({text.data(), text.size()},
                                      *one.portable);
      return std::ranges::all_of(*one.automata, [&](const auto& automaton) {
        return automaton.matches(text);
      });
    });
  }

  bool contains(const payload_check& check, const json_node& value,
                coverage* covered) {
    const bool can_stop = !covered && check.max_count >= value.items.size();
    std::size_t passed = 0;
    for (std::size_t i = 0; i < value.items.size(); ++i) {
      if (descend(check, value, i, covered))
        continue;
      ++passed;
      if (passed > check.max_count || (can_stop && passed >= check.count))
        break;
    }
    return passed >= check.count && passed <= check.max_count;
  }

  bool alternatives(const payload_check& check, const json_node& value,
                    coverage* covered) {
    const bool any = check.what == demand::any;
    std::size_t passed = 0;
    for (const auto* rule : check.rules) {
      if (walk(*rule, value, covered))
        continue;
      ++passed;
      if (any ? !covered : passed > 1)
        break;
    }
    return any ? passed > 0 : passed == 1;
  }

  bool is_multiple(const decimal& number, const decimal& step) {
    spend(number.magnitude() > 1000 ? 500 : 0);
    return number.is_multiple_of(step);
  }

  /// For the checks that report their own message.
  bool holds(const payload_check& check, const json_node& value,
             coverage* covered) {
    const auto is = [&](type wanted) { return value.what == wanted; };
    const auto number = [&] { return decimal{value.text}; };
    const auto length = [&] {
      spend(sizes_.of(value) / 256);
      return is(type::string) ? count_code_points(value.text)
                              : value.items.size();
    };
    switch (check.what) {
    case demand::type:
      return has_type(value, *check.argument);
    case demand::one_of:
      spend(check.argument_size / (value.what < type::array ? 1024 : 16));
      return std::ranges::binary_search(check.values, &value, json_less);
    case demand::minimum:
      return !is(type::number) || number() >= check.number;
    case demand::maximum:
      return !is(type::number) || number() <= check.number;
    case demand::above:
      return !is(type::number) || number() > check.number;
    case demand::below:
      return !is(type::number) || number() < check.number;
    case demand::multiple:
      return !is(type::number) || is_multiple(number(), check.number);
    case demand::min_length:
      return !is(type::string) || length() >= check.count;
    case demand::max_length:
      return !is(type::string) || length() <= check.count;
    case demand::pattern:
      return !is(type::string) || matches(check, value.text);
    case demand::required:
      return !is(type::object) || value.find(check.name);
    case demand::needs:
      return !value.find(check.name)
             || value.find(check.argument->items[1].text);
    case demand::min_members:
      return !is(type::object) || length() >= check.count;
    case demand::max_members:
      return !is(type::object) || length() <= check.count;
    case demand::min_items:
      return !is(type::array) || value.items.size() >= check.count;
    case demand::max_items:
      return !is(type::array) || value.items.size() <= check.count;
    case demand::distinct:
      spend(is(type::array) ? 4 + sizes_.of(value) / 4 : 0);
      return !is(type::array) || is_distinct(value);
    case demand::contains:
      return !is(type::array) || contains(check, value, covered);
    case demand::any:
    case demand::one:
      return alternatives(check, value, covered);
    case demand::negated:
      return walk(*check.rules[0], value, nullptr).has_value();
    default:
      return false;
    }
  }

  std::size_t steps_ = SIZE_MAX;
  int depth_ = 0;
  jsonb_sizes sizes_;
};

} // namespace

struct payload_rules::parts {
  explicit parts(std::string from) : text{std::move(from)}, tree{text} {}

  std::string text;
  json_tree tree;
  payload_program program;
};

payload_rules::payload_rules(std::unique_ptr<parts> from)
    : parts_{std::move(from)} {}
payload_rules::~payload_rules() = default;

std::shared_ptr<const payload_rules> payload_rules::read(std::string text) {
  auto read = std::make_unique<parts>(std::move(text));
  if (!read->tree.fits() || !read_program(read->tree.root(), read->program))
    return nullptr;
  return std::shared_ptr<const payload_rules>{
      new payload_rules{std::move(read)}};
}

std::optional<schema_mismatch>
payload_rules::judge(std::string_view json) const {
  if (has_too_many_values(json))
    return schema_mismatch{{}, {}, "has too many values to validate"};
  const json_tree payload{json};
  if (!payload.fits())
    return schema_mismatch{{},
                           {},
                           "must not contain \\u0000, unpaired surrogates or "
                           "out-of-range numbers"};
  try {
    return payload_walk{}.run(parts_->program, payload.root());
  } catch (const validation_limit& limit) {
    return schema_mismatch{{}, {}, limit.what()};
  }
}

} // namespace postrider
