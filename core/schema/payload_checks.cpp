#include "core/schema/payload_checks.hpp"

#include "core/schema/jsonb_size.hpp"

#include <algorithm>
#include <charconv>

namespace postrider {

namespace {

using type = json_node::type;

/// In what form the argument of a check comes.
enum class form : std::uint8_t {
  value, ///< any, or an array of any
  values,
  number,
  count,
  text,
  pattern,
  names, ///< two texts
  rule,
  rules,
  named,   ///< a text and a rule
  placed,  ///< a count and a rule
  matched, ///< a pattern and a rule
  counted, ///< two counts and a rule
  others,  ///< names, patterns and a rule
};

struct word {
  std::string_view text;
  demand what;
  form argument;
};

constexpr word known_words[] = {
    {"type", demand::type, form::value},
    {"enum", demand::one_of, form::values},
    {"minimum", demand::minimum, form::number},
    {"maximum", demand::maximum, form::number},
    {"above", demand::above, form::number},
    {"below", demand::below, form::number},
    {"multiple", demand::multiple, form::number},
    {"min_length", demand::min_length, form::count},
    {"max_length", demand::max_length, form::count},
    {"pattern", demand::pattern, form::pattern},
    {"required", demand::required, form::text},
    {"property", demand::property, form::named},
    {"like", demand::like, form::matched},
    {"others", demand::others, form::others},
    {"names", demand::names, form::rule},
    {"needs", demand::needs, form::names},
    {"with", demand::with, form::named},
    {"min_members", demand::min_members, form::count},
    {"max_members", demand::max_members, form::count},
    {"min_items", demand::min_items, form::count},
    {"max_items", demand::max_items, form::count},
    {"items", demand::items, form::placed},
    {"item", demand::item, form::placed},
    {"distinct", demand::distinct, form::value},
    {"contains", demand::contains, form::rule},
    {"any", demand::any, form::rules},
    {"one", demand::one, form::rules},
    {"not", demand::negated, form::rule},
    {"if", demand::choice, form::rules},
    {"all", demand::all, form::rule},
    {"count", demand::contains, form::counted},
    {"unevaluated", demand::unevaluated, form::named},
    {"never", demand::never, form::value},
};

bool read_count(const json_node& from, std::size_t& out) {
  const auto* end = from.text.data() + from.text.size();
  const auto [stop, error] = std::from_chars(from.text.data(), end, out);
  return from.what == type::number && error == std::errc{} && stop == end;
}

bool read_text(const json_node& from, std::string_view& out) {
  out = from.text;
  return from.what == type::string;
}

bool read_values(const json_node& from, payload_check& out) {
  for (const auto& one : from.items)
    out.values.push_back(&one);
  std::ranges::sort(out.values, json_less);
  return from.what == type::array;
}

bool all(const json_node& from, auto read) {
  return from.what == type::array && std::ranges::all_of(from.items, read);
}

class program_reader {
public:
  program_reader(const json_node& root, payload_program& into)
      : root_{root}, program_{into} {}

  bool run();

private:
  const json_node* entry(const json_node* index) const;
  bool read_pattern(const json_node& from, payload_pattern& out);
  bool read_one_rule(const json_node& from, payload_check& out);
  bool read_argument(const json_node& from, form as, payload_check& out);
  bool read_check(const json_node& from, payload_check& out);

  const json_node& root_;
  payload_program& program_;
  std::map<const json_node*, payload_rule*> rules_;
  jsonb_sizes sizes_;
};

const json_node* program_reader::entry(const json_node* index) const {
  std::size_t at = 0;
  return program_.metered && index && read_count(*index, at)
                 && at < root_.items.size()
             ? &root_.items[at]
             : nullptr;
}

bool program_reader::read_pattern(const json_node& from, payload_pattern& out) {
  if (from.what == type::string) {
    re2::RE2::Options options;
    options.set_log_errors(false);
    options.set_max_mem(1 << 20);
    options.set_never_capture(true);
    const re2::StringPiece text{from.text.data(), from.text.size()};
    out.portable = &program_.expressions.try_emplace(from.text, text, options)
                        .first->second;
    return out.portable->ok();
  }
  const auto* source = entry(from.find("entry"));
  const auto* steps = from.find("steps");
  if (!source || !steps || !read_count(*steps, out.steps))
    return false;
  auto& automata = program_.automata[source];
  out.automata = &automata;
  out.passes = source->items.size();
  return !automata.empty() || all(*source, [&](const json_node& one) {
    auto automaton = pattern_automaton::read(one);
    if (!automaton)
      return false;
    automata.push_back(*std::move(automaton));
    return true;
  });
}

/// Only queues the rule, so that a chain of references needs no stack.
bool program_reader::read_one_rule(const json_node& from, payload_check& out) {
  const auto* source = from.what == type::array ? &from : entry(&from);
  auto& rule = rules_[source];
  if (!rule)
    rule = &program_.rules.emplace_back(payload_rule{{}, source});
  out.rules.push_back(rule);
  return source != nullptr;
}

bool program_reader::read_argument(const json_node& from, form as,
                                   payload_check& out) {
  const auto rule = [&](const json_node& one) {
    return read_one_rule(one, out);
  };
  const auto pattern = [&](const json_node& one) {
    return read_pattern(one, out.patterns.emplace_back());
  };
  const auto is_list_of = [&](std::size_t size) {
    return from.what == type::array && from.items.size() == size;
  };
  switch (as) {
  case form::value:
    return true;
  case form::values:
    return read_values(from, out);
  case form::number:
    if (from.what != type::number)
      return false;
    out.number = decimal{from.text};
    return out.what != demand::multiple
           || (out.number.is_positive() && out.number.digits() <= 9);
  case form::counted:
    return is_list_of(3) && read_count(from.items[0], out.count)
           && read_count(from.items[1], out.max_count) && rule(from.items[2]);
  case form::count:
    return read_count(from, out.count);
  case form::text:
    return read_text(from, out.name);
  case form::pattern:
    return pattern(from);
  case form::names:
    return is_list_of(2) && read_text(from.items[0], out.name)
           && from.items[1].what == type::string;
  case form::rule:
    return rule(from);
  case form::rules:
    return (out.what != demand::choice || is_list_of(3)) && all(from, rule);
  case form::named:
    return is_list_of(2) && read_text(from.items[0], out.name)
           && rule(from.items[1]);
  case form::placed:
    return is_list_of(2) && read_count(from.items[0], out.count)
           && rule(from.items[1]);
  case form::matched:
    return is_list_of(2) && pattern(from.items[0]) && rule(from.items[1]);
  case form::others:
    return is_list_of(3) && read_values(from.items[0], out)
           && all(from.items[1], pattern) && rule(from.items[2]);
  }
  return false;
}

bool program_reader::read_check(const json_node& from, payload_check& out) {
  if (from.what != type::array || from.items.size() != 4)
    return false;
  const auto* found =
      std::ranges::find(known_words, from.items[0].text, &word::text);
  if (found == std::end(known_words))
    return false;
  out.what = found->what;
  out.argument = &from.items[1];
  out.argument_size = sizes_.of(from.items[1]);
  return read_text(from.items[2], out.schema)
         && read_text(from.items[3], out.detail)
         && read_argument(from.items[1], found->argument, out);
}

bool program_reader::run() {
  const auto& items = root_.items;
  const bool table = items.size() > 1 && items[0].raw == "2";
  program_.metered = table
                     || (!items.empty() && items[0].items.size() == 4
                         && items[0].items[3].text == "metered");
  program_.rules.push_back({{}, table ? &items[1] : &root_});
  for (std::size_t i = 0; i < program_.rules.size(); ++i) {
    auto& rule = program_.rules[i];
    rule.size = sizes_.of(*rule.source);
    const auto read = [&](const json_node& one) {
      return read_check(one, rule.checks.emplace_back());
    };
    if (!all(*rule.source, read))
      return false;
  }
  return true;
}

} // namespace

bool read_program(const json_node& from, payload_program& out) {
  return program_reader{from, out}.run();
}

} // namespace postrider
