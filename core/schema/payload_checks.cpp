#include "core/schema/payload_checks.hpp"

#include <algorithm>
#include <charconv>

namespace postrider {

namespace {

using type = json_node::type;

/// In what form the argument of a check comes.
enum class form : std::uint8_t {
  value, ///< any, or an array of any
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
  others,  ///< names, patterns and a rule
};

struct word {
  std::string_view text;
  demand what;
  form argument;
};

constexpr word known_words[] = {
    {"type", demand::type, form::value},
    {"enum", demand::one_of, form::value},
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

bool read_pattern(const json_node& from, payload_check& out) {
  re2::RE2::Options options;
  options.set_log_errors(false);
  options.set_max_mem(1 << 20);
  // Nobody asks what the groups hold.
  options.set_never_capture(true);
  auto made = std::make_unique<re2::RE2>(
      re2::StringPiece{from.text.data(), from.text.size()}, options);
  const bool good = from.what == type::string && made->ok();
  out.patterns.push_back(std::move(made));
  return good;
}

bool read_one_rule(const json_node& from, payload_check& out) {
  return read_rule(from, out.rules.emplace_back());
}

bool all(const json_node& from, auto read) {
  return from.what == type::array && std::ranges::all_of(from.items, read);
}

bool read_argument(const json_node& from, form as, payload_check& out) {
  const auto rule = [&](const json_node& one) {
    return read_one_rule(one, out);
  };
  const auto pattern = [&](const json_node& one) {
    return read_pattern(one, out);
  };
  const auto is_list_of = [&](std::size_t size) {
    return from.what == type::array && from.items.size() == size;
  };
  switch (as) {
  case form::value:
    return true;
  case form::number:
    out.number = decimal{from.text};
    return from.what == type::number;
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
    return is_list_of(3) && from.items[0].what == type::array
           && all(from.items[1], pattern) && rule(from.items[2]);
  }
  return false;
}

bool read_check(const json_node& from, payload_check& out) {
  if (from.what != type::array || from.items.size() != 4)
    return false;
  const auto* found =
      std::ranges::find(known_words, from.items[0].text, &word::text);
  if (found == std::end(known_words))
    return false;
  out.what = found->what;
  out.argument = &from.items[1];
  return read_text(from.items[2], out.schema)
         && read_text(from.items[3], out.detail)
         && read_argument(from.items[1], found->argument, out);
}

} // namespace

bool read_rule(const json_node& from, payload_rule& out) {
  return all(from, [&](const json_node& one) {
    return read_check(one, out.emplace_back());
  });
}

} // namespace postrider
